import { computed, shallowReactive, shallowRef, watch, watchEffect } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import { wasCancelled } from '../../../shared/contract/bridge';

/** Number of answers cached, so that returning to earlier settings shows them immediately. */
const KEPT = 100;

interface LabQuestions<Question, Answer> {
  /** Returns the questions that the screen needs answered, the most urgent first. */
  readonly wanted: () => readonly Question[];
  /** Returns the cache key, which must differ whenever the answer may. */
  readonly keyOf: (question: Question) => string;
  readonly ask: (question: Question) => Promise<Answer>;
  readonly mayAsk: () => boolean;
}

/**
 * Requests and caches the answers to the wanted questions. It asks one at a time, which skips settings that the user
 * only passes through. A refused question is asked again after a pause, or when the wanted ones change, and a
 * cancelled one at once if it is still wanted.
 */
export function useLabCache<Question, Answer>({
  wanted,
  keyOf,
  ask,
  mayAsk,
}: LabQuestions<Question, Answer>) {
  const answers = shallowReactive(new Map<string, Answer>());
  const refusals = shallowReactive(new Map<string, string>());
  const pending = shallowReactive(new Map<string, Promise<unknown>>());
  const latest = shallowRef<{ readonly question: Question; readonly answer: Answer } | null>(null);
  const keyed = computed(() => wanted().map((question) => ({ question, key: keyOf(question) })));
  const missing = computed(() => keyed.value.filter(({ key }) => !answers.has(key)));

  async function fetch(question: Question, key: string): Promise<void> {
    try {
      const answer = await ask(question);
      answers.set(key, answer);
      latest.value = { question, answer };
      const unwanted = [...answers.keys()].filter((old) => keyed.value.every((one) => one.key !== old));
      for (const old of unwanted.slice(0, -KEPT)) answers.delete(old);
    } catch (error) {
      if (!wasCancelled(error)) refusals.set(key, messageOf(error));
    }
    pending.delete(key);
  }

  function request({ question, key }: (typeof keyed.value)[number]): Promise<unknown> {
    const answered = pending.get(key) ?? fetch(question, key);
    pending.set(key, answered);
    return answered;
  }

  watch([mayAsk, () => keyed.value.map(({ key }) => key).join()], () => {
    refusals.clear();
  });
  const next = computed(() => missing.value.find(({ key }) => !refusals.has(key)));
  watchEffect(() => {
    if (mayAsk() && pending.size === 0 && next.value !== undefined) void request(next.value);
  });

  /** Asks at once unless the answer is known, whatever the screen wants later. Resolves to undefined if refused. */
  async function obtain(question: Question): Promise<Answer | undefined> {
    const key = keyOf(question);
    // An earlier request may be refused for a measurement that has ended since.
    if (pending.has(key)) await pending.get(key);
    refusals.delete(key);
    while (!answers.has(key) && !refusals.has(key)) await request({ question, key });
    return answers.get(key);
  }

  return {
    latest,
    answerTo: (question: Question): Answer | undefined => answers.get(keyOf(question)),
    refusalOf: (question: Question): string | null => refusals.get(keyOf(question)) ?? null,
    /** Whether the lab has answered or refused every wanted question. */
    isComplete: computed(() => next.value === undefined),
    obtain,
    /** Like `obtain`, but throws an Error with the lab's refusal. */
    demand: async (question: Question): Promise<Answer> => {
      const answer = await obtain(question);
      if (answer === undefined) throw new Error(refusals.get(keyOf(question)));
      return answer;
    },
    forget: (isOutdated: (answer: Answer) => boolean): void => {
      for (const [key, answer] of answers) if (isOutdated(answer)) answers.delete(key);
    },
  };
}
