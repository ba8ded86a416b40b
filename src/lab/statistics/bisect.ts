/** Returns the least value between 0 and `high` at which `isTooLow` turns false, to within `high / 2 ** halvings`. */
export function bisect(isTooLow: (value: number) => boolean, high: number, halvings = 60): number {
  let [below, above] = [0, high];
  for (let i = 0; i < halvings; i++) {
    const middle = (below + above) / 2;
    if (isTooLow(middle)) below = middle;
    else above = middle;
  }
  return above;
}
