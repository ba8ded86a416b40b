import { z } from 'zod';
import { windowPreferencesSchema } from './preferences';

/** What the page tells the desktop app, so that the application menu and the system's dialogs match the page. */
export const pageStateSchema = z.object({
  /** The IDs of the menu's actions that can run now. */
  available: z.array(z.string()),
  hasDialog: z.boolean(),
  isTyping: z.boolean(),
  hasSelection: z.boolean(),
  isViewPaused: z.boolean(),
  theme: windowPreferencesSchema.shape.theme.unwrap(),
});
export type PageState = z.infer<typeof pageStateSchema>;
