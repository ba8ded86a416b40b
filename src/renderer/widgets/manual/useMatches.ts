import { onBeforeUnmount, reactive, ref, shallowRef, type ShallowRef } from 'vue';
import { folded, questionWords } from '../../../shared/basics/searchWords';

const BLOCKS = 'p, li, th, td, pre, section';

/** Highlights a query's matches on the page in `reader`, and scrolls from one to the next. */
export function useMatches(reader: Readonly<ShallowRef<HTMLElement | null>>) {
  const ranges = shallowRef<readonly Range[]>([]);
  /** Index of the current match, or -1 if there is none. */
  const current = ref(-1);

  /** Marks the whole phrase if `section` has it, and otherwise each word. Its first match becomes the current one. */
  function mark(query: string, section?: Element): void {
    const page = reader.value;
    const words = questionWords(query).map((word) => RegExp.escape(word));
    const find = (joint: string): Range[] =>
      page === null || words.length === 0 ? [] : rangesOf(page, new RegExp(words.join(joint), 'g'));
    const isInSection = ({ startContainer }: Range): boolean => section?.contains(startContainer) ?? false;
    const phrases = find('\\s+');
    ranges.value = phrases.some(isInSection) ? phrases : find('|');
    highlight('match', ranges.value);
    choose(ranges.value.findIndex(isInSection));
  }

  function choose(index: number): void {
    current.value = index;
    highlight(
      'current-match',
      ranges.value.filter((_, at) => at === index),
    );
  }

  function step(by: 1 | -1): void {
    const { length } = ranges.value;
    if (length === 0) return;
    const next = current.value + by;
    choose(next < 0 ? length - 1 : next % length);
    reveal();
  }

  /** Scrolls the current match into view, also within a wide table or code block. */
  function reveal(): void {
    const range = ranges.value[current.value];
    if (range === undefined || reader.value === null) return;
    const [match, view] = [range.getBoundingClientRect(), reader.value.getBoundingClientRect()];
    if (match.top < view.top || match.bottom > view.bottom)
      reader.value.scrollTop += match.top - view.top - view.height / 2;
    const wide = range.startContainer.parentElement?.closest('pre, .table');
    if (wide) wide.scrollLeft += match.left - view.left - view.width / 2;
  }

  function clear(): void {
    mark('');
  }
  onBeforeUnmount(clear);

  return reactive({ ranges, current, mark, clear, step, reveal });
}

/** ManualPage.vue gives each name its colours. */
function highlight(name: 'match' | 'current-match', ranges: readonly Range[]): void {
  // Firefox before 140 and Safari before 17.2 only scroll to a match.
  if (typeof Highlight !== 'undefined') CSS.highlights.set(name, new Highlight(...ranges));
}

/** Finds a global pattern in an element's `folded` text. A match may span inline elements, such as links and code. */
function rangesOf(root: Element, pattern: RegExp): Range[] {
  const pieces: { readonly node: Node; readonly from: number }[] = [];
  const blockOf = (node: Node | undefined) => node?.parentElement?.closest(BLOCKS);
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  let text = '';
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    if (blockOf(node) !== blockOf(pieces.at(-1)?.node)) text += ' ';
    pieces.push({ node, from: text.length });
    text += node.nodeValue ?? '';
  }
  return [...folded(text).matchAll(pattern)].flatMap(({ 0: match, index: start }) => {
    const end = start + match.length;
    const first = pieces.findLast(({ from }) => from <= start);
    const last = pieces.findLast(({ from }) => from < end);
    if (first === undefined || last === undefined) return [];
    const range = document.createRange();
    range.setStart(first.node, start - first.from);
    range.setEnd(last.node, end - last.from);
    return range;
  });
}
