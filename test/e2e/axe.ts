import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { smallText } from './smallText';

export async function loadAxe(page: Page): Promise<void> {
  await page.evaluate(await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8'));
}

interface Violation {
  readonly id: string;
  readonly impact: string;
  readonly nodes: readonly { readonly html: string }[];
}

/** Checks the page as it is now in both themes, and leaves it in the light one with reduced motion. */
export async function expectAccessible(page: Page): Promise<void> {
  expect(await smallText(page), 'text under 12 px').toEqual([]);
  for (const colorScheme of ['dark', 'light'] as const) {
    // Reduced motion turns transitions off. A live page can start one while axe is reading its colours.
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    expect((await findings(page)).join('\n'), `in the ${colorScheme} theme`).toBe('');
  }
}

/** Serious and critical findings, each with its first element. */
async function findings(page: Page): Promise<readonly string[]> {
  // A colour in transition may have too little contrast. Transitions in hidden content never end by themselves.
  // The end of one transition can start those of the elements that inherit its colour.
  await page.evaluate(() => {
    const running = () => document.getAnimations().filter((one) => one instanceof CSSTransition);
    for (let all = running(); all.length > 0; all = running()) for (const one of all) one.finish();
  });
  // A node's name tells in words what its disc shows in figures: it has all of them, in another order.
  const violations = await page.evaluate<readonly Violation[]>(
    `axe.run(document, { resultTypes: ['violations'], rules: { 'label-content-name-mismatch': { enabled: false } } })
      .then(({ violations }) => violations)`,
  );
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`);
}
