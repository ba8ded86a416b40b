import { describe, expect, it } from 'vitest';
import { ref } from 'vue';
import { useLabCache } from '../../../src/renderer/state/subject/useLabCache';
import { settle } from '../support';

function cacheOf(first: number[]) {
  const wanted = ref(first);
  const mayAsk = ref(true);
  const asked: { question: number; resolve: (answer: number) => void; reject: (error: Error) => void }[] = [];
  const cache = useLabCache({
    wanted: () => wanted.value,
    keyOf: String,
    ask: (question) => new Promise((resolve, reject) => asked.push({ question, resolve, reject })),
    mayAsk: () => mayAsk.value,
  });
  const answer = async () => {
    asked.at(-1).resolve(10 * asked.at(-1).question);
    await settle();
  };
  return { cache, wanted, mayAsk, asked, answer, questions: () => asked.map(({ question }) => question) };
}

describe('the cache of the lab’s answers', () => {
  it('asks one question at a time, and skips those that are no longer wanted', async () => {
    const { cache, wanted, answer, questions } = cacheOf([1, 2]);
    wanted.value = [3];
    await settle();
    wanted.value = [4];
    await settle();
    expect(questions()).toEqual([1]);
    await answer();
    await answer();
    expect(questions()).toEqual([1, 4]);
    expect([1, 3, 4].map(cache.answerTo)).toEqual([10, undefined, 40]);
  });

  it('answers a question again from memory, until it is forgotten', async () => {
    const { cache, wanted, answer, questions } = cacheOf([1]);
    await answer();
    wanted.value = [2, 1];
    await settle();
    await answer();
    expect(questions()).toEqual([1, 2]);
    cache.forget((known) => known === 10);
    await settle();
    expect(questions()).toEqual([1, 2, 1]);
  });

  it('keeps a refusal, and asks again only after a pause', async () => {
    const { cache, mayAsk, asked, questions } = cacheOf([1]);
    asked[0].reject(new Error('Busy.'));
    await settle();
    expect([cache.refusalOf(1), questions()]).toEqual(['Busy.', [1]]);
    mayAsk.value = false;
    await settle();
    expect(questions()).toEqual([1]);
    mayAsk.value = true;
    await settle();
    expect([cache.refusalOf(1), questions()]).toEqual([null, [1, 1]]);
  });

  it('drops the oldest answers, but never a wanted one', async () => {
    const { cache, wanted, answer } = cacheOf([0]);
    await answer();
    for (let question = 1; question <= 110; question++) {
      wanted.value = [0, question];
      await settle();
      await answer();
    }
    expect([0, 1, 50, 110].map(cache.answerTo)).toEqual([0, undefined, 500, 1100]);
  });
});
