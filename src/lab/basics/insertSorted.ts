/** Inserts an item into a sorted array, after equal keys. For a few items, several times faster than `Array.sort`. */
export function insertSorted<T>(items: T[], item: T, keyOf: (item: T) => number): void {
  let at = items.length;
  items.push(item);
  for (; at > 0; at--) {
    const before = items[at - 1];
    if (before === undefined || keyOf(before) <= keyOf(item)) break;
    items[at] = before;
  }
  items[at] = item;
}
