/// <reference types="electron-vite/node" />
import icon from './icons/256x256.png?asset';
import { unpacked } from './unpacked';

/** The path of the app's icon, a PNG in the build output. The file is outside `app.asar`, so GTK can read it too. */
export function appIconPath(): string {
  return unpacked(icon);
}
