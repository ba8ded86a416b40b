/** An item of a `TimerHeap`. It stores its heap position, so that it can be moved or removed without a search. */
export interface Due {
  dueMs: number;
  /** Position in the heap, or −1 if the item is not in it. Only the heap sets this field and `order`. */
  heapIndex: number;
  /** Insertion counter that breaks ties: of two items with the same due time, the one placed first is due first. */
  order: number;
}

/** A binary min-heap ordered by due time. Any item can be moved or removed in O(log n). */
export class TimerHeap<T extends Due> {
  private readonly items: T[] = [];
  private placements = 0;

  get size(): number {
    return this.items.length;
  }

  get first(): T | undefined {
    return this.items[0];
  }

  /** Inserts the item with the given due time, or moves it if it is already in the heap. */
  place(item: T, dueMs: number): void {
    item.dueMs = dueMs;
    item.order = this.placements += 1;
    if (item.heapIndex < 0) {
      item.heapIndex = this.items.length;
      this.items.push(item);
    }
    if (!this.moveUp(item)) this.moveDown(item);
  }

  /** Removes the item. Does nothing if it is not in the heap. */
  remove(item: T): void {
    const index = item.heapIndex;
    if (index < 0) return;
    item.heapIndex = -1;
    const last = this.items.pop();
    if (last === undefined || last === item) return;
    this.put(last, index);
    if (!this.moveUp(last)) this.moveDown(last);
  }

  private put(item: T, index: number): void {
    this.items[index] = item;
    item.heapIndex = index;
  }

  private moveUp(item: T): boolean {
    const start = item.heapIndex;
    let index = start;
    while (index > 0) {
      const parentIndex = (index - 1) >> 1;
      const parent = this.items[parentIndex];
      if (parent === undefined || isBefore(parent, item)) break;
      this.put(parent, index);
      index = parentIndex;
    }
    this.put(item, index);
    return index !== start;
  }

  private moveDown(item: T): void {
    let index = item.heapIndex;
    for (;;) {
      const left = this.items[2 * index + 1];
      const right = this.items[2 * index + 2];
      const child = right !== undefined && left !== undefined && isBefore(right, left) ? right : left;
      if (child === undefined || isBefore(item, child)) break;
      const childIndex = child.heapIndex;
      this.put(child, index);
      index = childIndex;
    }
    this.put(item, index);
  }
}

function isBefore(a: Due, b: Due): boolean {
  return a.dueMs < b.dueMs || (a.dueMs === b.dueMs && a.order < b.order);
}
