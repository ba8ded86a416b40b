import { LruCache } from '../../../shared/basics/cache';

/** Cache size limit, larger than the number of distinct entries that fit on a screen. */
const MOST_TILES = 500;

/** Cache of small pre-rendered canvases. Copying a tile is far cheaper than drawing dashes, hatching and text. */
export class Tiles {
  readonly #tiles = new LruCache<HTMLCanvasElement>(MOST_TILES);

  /**
   * Copies a tile onto a canvas, calling `paint` first if the tile is not cached. Coordinates are CSS pixels.
   *
   * @param look cache key that covers everything the tile depends on except its size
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
      this.#tiles.set(key, tile);
    }
    // Snap to whole device pixels to avoid blurring.
    const snapped = (px: number): number => Math.round(px * ratio) / ratio;
    onto.drawImage(tile, snapped(x), snapped(y), tile.width / ratio, tile.height / ratio);
  }
}
