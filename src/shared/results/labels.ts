import { z } from 'zod';
import { plainLine } from '../basics/plainLine';

/** User-supplied text, sanitised to one printable line. */
const plainText = z.string().transform(plainLine);

export const LONGEST_NAME = 80;

export const nameSchema = plainText.pipe(
  z
    .string()
    .min(1, 'a name must not be empty')
    .max(LONGEST_NAME, `a name must have at most ${LONGEST_NAME} characters`),
);
const tagSchema = plainText
  .transform((tag) => tag.toLowerCase())
  .pipe(z.string().min(1, 'a tag must not be empty').max(24, 'a tag must have at most 24 characters'));

export const labelsSchema = z.strictObject({
  /** Defaults to the original name of the run or sweep. */
  name: nameSchema.optional(),
  tags: z
    .array(tagSchema)
    .max(12, 'at most 12 tags are allowed')
    .transform((tags) => [...new Set(tags)]),
  note: z.string().max(2000, 'a note must have at most 2000 characters'),
  pinned: z.boolean(),
});

/** A partial update of the labels of a run or sweep. Omitted fields are unchanged. */
export const labelChangeSchema = labelsSchema.partial();
export type LabelChange = z.infer<typeof labelChangeSchema>;

export interface Labelled {
  readonly name: string;
  readonly tags: readonly string[];
  readonly note: string;
  readonly pinned: boolean;
}

/** Returns what a search knows of a run or sweep from the user's own labels. */
export function labelTexts({ name, tags, note, pinned }: Labelled): { labels: string[]; notes: string[] } {
  return { labels: [name, ...tags, ...(pinned ? ['pinned'] : [])], notes: [note] };
}
