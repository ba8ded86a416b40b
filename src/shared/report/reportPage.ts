import { sha256 } from '@noble/hashes/sha2.js';
import { blocksOf, type Block, type Parts } from '../blocks/blocks';
import type { Labelled } from '../results/labels';
import { blockMarkup } from './blockMarkup';
import { html, trusted } from './markup';
import { REPORT_STYLE } from './style';

interface Report extends Partial<Pick<Labelled, 'tags' | 'note'>> {
  /** The parts of the line above the title. */
  readonly kicker: readonly string[];
  readonly title: string;
  /** Sentences shown below the title. Null entries are skipped. */
  readonly about?: readonly (string | null)[];
  readonly blocks: Parts<Block>;
  readonly footer: string;
}

/** Content Security Policy: no requests, no scripts, and only the inline style sheet, allowed by its hash. */
const POLICY = [
  "default-src 'none'",
  `style-src 'sha256-${sha256(new TextEncoder().encode(REPORT_STYLE)).toBase64()}'`,
  "base-uri 'none'",
  "form-action 'none'",
].join('; ');

/** Renders a report as a self-contained HTML page, suitable for offline viewing and printing. */
export function reportPage({
  kicker,
  title,
  about = [],
  tags = [],
  note = '',
  blocks,
  footer,
}: Report): string {
  return html`<!doctype html>
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta http-equiv="Content-Security-Policy" content="${POLICY}" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="referrer" content="no-referrer" />
        <title>${title} · Raft Lab</title>
        ${trusted(`<style>${REPORT_STYLE}</style>`)}
      </head>
      <body>
        <header>
          <p class="kicker">${['Raft Lab', ...kicker].join(' · ')}</p>
          <h1>${title}</h1>
          ${about.map((sentence) => sentence && html`<p class="about">${sentence}</p>`)}
          ${tags.length === 0 ? null : html`<p class="kicker tags">${tags.join(' · ')}</p>`}
          ${note && html`<p class="remark">${note}</p>`}
        </header>
        ${blocksOf(blocks).map((block) => blockMarkup(block))}
        <footer>${footer}</footer>
      </body>
    </html> `.text;
}

/** Formats an ISO timestamp as a UTC date, such as "21 November 2026". */
export function dayInWords(iso: string): string {
  return new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeZone: 'UTC' }).format(new Date(iso));
}
