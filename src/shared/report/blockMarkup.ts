import type { Block, Fact, Table, Value } from '../blocks/blocks';
import { figureSvg } from '../figures/figureSvg';
import { html, trusted, type Content } from './markup';

/** This file renders report blocks as HTML. Figures and tables are numbered by the style sheet. */

/** Row headings longer than this many characters may wrap. */
const LONG_HEADING = 26;

export function blockMarkup(block: Block, isNested = false): Content {
  switch (block.kind) {
    case 'lead':
      return html`<p class="lead">${valueMarkup(block.value)}</p>`;
    case 'text':
      return html`<p>${valueMarkup(block.value)}</p>`;
    case 'list':
      return html`<ul>
        ${block.items.map((item) => html`<li>${prose(item)}</li>`)}
      </ul>`;
    case 'facts':
      return html`<dl class="${block.isProminent ? 'figures' : 'facts'}">${block.rows.map(factMarkup)}</dl>`;
    case 'table':
      return tableMarkup(block);
    case 'figure':
      return html`<figure>
        ${trusted(figureSvg(block.figure))}
        <figcaption>${block.caption}</figcaption>
      </figure>`;
    case 'code':
      return html`${block.label === '' ? null : html`<p class="soft">${block.label}:</p>`}
        <pre>${block.text}</pre>`;
    case 'quote':
      return html`<pre>
${block.lines.map(({ text, detail = '' }) => html`<span class="soft">${detail}</span>${text}`)}</pre>`;
    case 'section': {
      const title = valueMarkup(block.title);
      const content = block.blocks.map((inner) => blockMarkup(inner, true));
      if (block.isFolded)
        return html`<details>
          <summary>${title}</summary>
          ${content}
        </details>`;
      return html`<section>
        ${isNested ? html`<h3>${title}</h3>` : html`<h2>${title}</h2>`}${content}
      </section>`;
    }
  }
}

function factMarkup({ name, value }: Fact): Content {
  return html`<div class="${name.isMinor === true ? 'minor' : ''}">
    <dt>${name.text}</dt>
    <dd>${valueMarkup(value)}</dd>
  </div>`;
}

function tableMarkup({ caption, head, rows, isNumeric }: Table): Content {
  const isLong = rows.some(([first]) => (first?.text.length ?? 0) > LONG_HEADING);
  const rowMarkup = (row: readonly Value[]) =>
    row.map((value, i) =>
      i === 0 ? html`<th scope="row">${valueMarkup(value)}</th>` : html`<td>${valueMarkup(value)}</td>`,
    );
  return html`<div class="wide">
    <table class="${isNumeric ? 'numbers' : 'words'}${isLong ? ' long' : ''}">
      ${
        caption === ''
          ? null
          : html`<caption>
              ${caption}
            </caption>`
      }
      <thead>
        <tr>
          ${head.map((value) => html`<th scope="col">${valueMarkup(value)}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${rows.map(
          (row) =>
            html`<tr>
              ${rowMarkup(row)}
            </tr>`,
        )}
      </tbody>
    </table>
  </div>`;
}

function valueMarkup({ text, tone, verdict, detail }: Value): Content {
  return [
    tone === undefined ? prose(text) : html`<span class="${tone}">${prose(text)}</span>`,
    verdict === undefined ? null : [' ', valueMarkup(verdict)],
    detail ? html` <small>${detail}</small>` : null,
  ];
}

/** Keeps a number on one line with its unit, `ms` or `s`. */
function prose(text: string): string {
  return text.replaceAll(/(?<=\d) (?=m?s\b)/g, '\u00a0');
}
