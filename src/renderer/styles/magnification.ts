/**
 * Turns off the magnification of enlarged panels in a browser that lacks standard CSS zoom, such as WebKitGTK 2.50.
 * Such a browser reports a zoomed element's box and the pointer in different units, which also misleads the sliders
 * and menus of reka-ui. `@supports` cannot tell the two kinds of zoom apart.
 */
export function setupMagnification(): void {
  if (!('currentCSSZoom' in Element.prototype)) document.documentElement.style.setProperty('--zoom', '1');
}
