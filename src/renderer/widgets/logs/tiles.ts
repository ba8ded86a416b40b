/** More than a screen has of different entries. */
const MOST_TILES = 500;

/** Small pictures that are painted once and then copied: dashes, hatching and text cost far more than a copy. */
export class Tiles {
  readonly #tiles = new Map<string, HTMLCanvasElement>();

  /**
   * Sizes and places are in CSS pixels.
   * @param look all that the picture depends on but its size
   */
  copy(
    onto: CanvasRenderingContext2D,
    [x, y, width, height]: readonly [x: number, y: number, width: number, height: number],
    look: string,
    paint: (context: CanvasRenderingContext2D) => void,
  ): void {
    const ratio = window.devicePixelRatio;
    const key = `${width} ${height} ${ratio} ${look}`;
    let tile = this.#tiles.get(key);
    if (tile === undefined) {
      tile = document.createElement('canvas');
      tile.width = Math.max(1, Math.ceil(width * ratio));
      tile.height = Math.max(1, Math.ceil(height * ratio));
      const context = tile.getContext('2d');
      if (context === null) return;
      context.scale(ratio, ratio);
      paint(context);
      if (this.#tiles.size >= MOST_TILES) this.#tiles.clear();
      this.#tiles.set(key, tile);
    }
    // On whole pixels of the screen, or it would be blurred.
    const snapped = (px: number): number => Math.round(px * ratio) / ratio;
    onto.drawImage(tile, snapped(x), snapped(y), tile.width / ratio, tile.height / ratio);
  }
}
