import { screen, type BrowserWindow, type Rectangle } from 'electron';
import { ZOOM_LEVELS, type DesktopFile } from '../../service/preferences/desktopFile';

/** Initial window size including the frame, px. Clamped to the work area (about 1280×670 on 1080p at 150%). */
const FIRST_SIZE = { width: 1440, height: 900 };
const MIN_SIZE = { width: 1024, height: 600 };
/** A window manager reports a maximised window's size before its state, so a change must settle for this long, ms. */
const SETTLE_MS = 300;

type Remembered = Pick<DesktopFile, 'state' | 'update'>;

const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value));

/** Returns the remembered bounds, moved and shrunk to fit the nearest display. Without them, the window is centred. */
export function placeFor(
  bounds: Rectangle | undefined,
): Partial<Rectangle> & { minWidth: number; minHeight: number } {
  const { workArea } = bounds === undefined ? screen.getPrimaryDisplay() : screen.getDisplayMatching(bounds);
  const width = clamp((bounds ?? FIRST_SIZE).width, MIN_SIZE.width, workArea.width);
  const height = clamp((bounds ?? FIRST_SIZE).height, MIN_SIZE.height, workArea.height);
  return {
    ...(bounds && {
      x: clamp(bounds.x, workArea.x, workArea.x + workArea.width - width),
      y: clamp(bounds.y, workArea.y, workArea.y + workArea.height - height),
    }),
    width,
    height,
    minWidth: Math.min(MIN_SIZE.width, workArea.width),
    minHeight: Math.min(MIN_SIZE.height, workArea.height),
  };
}

/** Restores the zoom and the maximised state, and remembers every later move. */
export function keepPlace(window: BrowserWindow, remembered: Remembered): void {
  if (remembered.state.isMaximized === true) window.maximize();
  window.webContents.on('did-navigate', () => {
    const { zoomLevel } = remembered.state;
    if (zoomLevel !== undefined) window.webContents.setZoomLevel(zoomLevel);
  });
  let timer: NodeJS.Timeout | undefined;
  const save = (): void => {
    if (window.isDestroyed() || window.isMinimized() || window.isFullScreen()) return;
    const isMaximized = window.isMaximized();
    remembered.update({ isMaximized, ...(!isMaximized && { bounds: window.getBounds() }) });
  };
  const saveSoon = (): void => {
    clearTimeout(timer);
    timer = setTimeout(save, SETTLE_MS);
  };
  window.on('move', saveSoon).on('resize', saveSoon).on('close', save);
}

/** Zooms in or out by about 10%, or returns to the actual size. */
export function zoom(
  { webContents }: BrowserWindow,
  remembered: Remembered,
  direction: 'in' | 'out' | 'reset',
): void {
  const level = webContents.getZoomLevel();
  const wanted = { in: level + 0.5, out: level - 0.5, reset: 0 }[direction];
  const zoomLevel = clamp(wanted, ZOOM_LEVELS.min, ZOOM_LEVELS.max);
  webContents.setZoomLevel(zoomLevel);
  remembered.update({ zoomLevel });
}
