import { shallowRef } from 'vue';
import type { AdviceRequest } from '../../../shared/predict/advice';
import { systemIdSchema, SYSTEMS, type SystemId } from '../../../shared/systems';
import type { readKeys } from '../../../shared/systems/readKeys';

/** The present keys of systems, as text; a blank text means the defaults. */
export type TextBySystem = Readonly<Partial<Record<SystemId, string>>>;

/** It brings the parsers of many formats, so it is loaded when it is needed. */
const reader = shallowRef<typeof readKeys | null>(null);

export async function loadReader(): Promise<void> {
  reader.value = (await import('../../../shared/systems/readKeys')).readKeys;
}

/** The keys in a text, or what is wrong with it; null until `loadReader` is done. */
export function understoodKeys(system: SystemId, text: string): ReturnType<typeof readKeys> | null {
  return text.trim() === '' ? SYSTEMS[system].installed : (reader.value?.(system, text) ?? null);
}

/** The texts that can be read. */
export function readableKeys(texts: TextBySystem): NonNullable<AdviceRequest['present']> {
  const readable = systemIdSchema.options.flatMap((system) => {
    const text = texts[system] ?? '';
    const understood = text.trim() === '' ? null : understoodKeys(system, text);
    return understood === null || 'problem' in understood ? [] : [[system, text] as const];
  });
  return Object.fromEntries(readable);
}
