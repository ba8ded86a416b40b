import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { outgoingFile, textFile } from '../../../src/lab/runs/outgoingFile';
import { FileOffers } from '../../../src/service/windows/fileOffers';

const file = (fileName: string) => textFile(fileName, 'text/plain', fileName);
/** The outcome's `savedAs` is the file's content. */
const save = (offers: FileOffers, path: string) =>
  offers.offeredAt(path)!.saveTo(() => Promise.resolve(text));

it('an offered file has a unique path and can be saved once', async () => {
  const offers = new FileOffers();
  const [first, second] = [offers.offer(file('a')), offers.offer(file('b'))];
  expect(await save(offers, second.path)).toMatchObject({ savedAs: 'b' });
  expect(await save(offers, first.path)).toMatchObject({ savedAs: 'a' });
  expect(offers.offeredAt(first.path)).toBeUndefined();
});

it('the oldest offer expires when too many are made, unless it is being saved', async () => {
  const offers = new FileOffers();
  const { calls } = offers.connect();
  const inDialog = offers.offer(file('a'));
  void offers.offeredAt(inDialog.path)!.saveTo(() => new Promise(() => undefined));
  const [first, ...later] = Array.from({ length: 17 }, (_, i) => offers.offer(file(String(i))));
  expect(await calls.followExport(first!.path)).toMatchObject({ state: 'failed' });
  expect(later.filter(({ path }) => offers.offeredAt(path))).toHaveLength(16);
  expect(await calls.followExport(inDialog.path)).toEqual({ state: 'choosing' });
});

it('an export reports the share of its rows, and protects its runs until it ends', async () => {
  const offers = new FileOffers();
  let proceed;
  async function* open() {
    yield 'a\n1\n';
    await new Promise((resolve) => (proceed = resolve));
    yield Buffer.from('2\n3\n');
  }
  const { path } = offers.offer(outgoingFile('a.csv', 'text/csv', Promise.resolve({ rows: 3, open })), [
    'run',
  ]);
  const saved = save(offers, path);
  expect(await offers.connect().calls.followExport(path)).toEqual({ state: 'saving', share: 0.5 });
  expect(() => {
    offers.requireUnused('run');
  }).toThrow('a.csv is being saved');
  expect(() => {
    offers.requireUnused('other');
  }).not.toThrow();
  proceed();
  expect(await saved).toEqual({ state: 'completed', savedAs: 'a\n1\n2\n3\n', rows: 3 });
  expect(() => {
    offers.requireUnused('run');
  }).not.toThrow();
});

it('a window’s file waits for its content, and is never saved empty', async () => {
  const offers = new FileOffers();
  const { calls, close } = offers.connect();
  const made = await Promise.all(['a.png', 'b.csv', 'c.csv'].map(calls.exportFromWindow));
  const saved = made.map(({ path }) => save(offers, path));
  await calls.supplyExport({
    path: made[0]!.path,
    content: { text: btoa('PNG'), encoding: 'base64', rows: null },
  });
  await calls.cancelExport(made[1]!.path);
  close();
  expect(await Promise.all(saved)).toMatchObject([
    { savedAs: 'PNG' },
    { state: 'cancelled' },
    { state: 'failed' },
  ]);
});
