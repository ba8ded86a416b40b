import type { Page } from 'playwright-core';

/**
 * Lists the visible text that is drawn smaller than 12 px, with its size after any scaling of its SVG.
 * An axis tick, which is in an element of class `tick`, may be 11 px. Text on a canvas is not seen.
 */
export function smallText(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.body.querySelectorAll('*')].flatMap((element) => {
      const texts = [...element.childNodes].filter((node) => node instanceof Text).map(({ data }) => data);
      const isField = element.matches('input:not([type=checkbox], [type=radio]), textarea, select');
      const words = isField ? `<${element.localName}>` : texts.join('').trim();
      const isVisible = element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
      if (words === '' || !isVisible || element.closest('.unseen') !== null) return [];
      const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
      const scale = matrix === null ? 1 : Math.hypot(matrix.c, matrix.d);
      const px = Math.round(10 * scale * parseFloat(getComputedStyle(element).fontSize)) / 10;
      return px < (element.closest('.tick') === null ? 12 : 11) ? [`${px} px: ${words}`] : [];
    }),
  );
}
