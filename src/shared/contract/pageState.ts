import { z } from 'zod';
import { windowPreferencesSchema } from './preferences';

/** The page's state as reported to the desktop app, whose menu and dialogs follow that state. */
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
