/** The `--size-*` tokens that drawings use, px. A canvas cannot read a CSS variable. */
export const TYPE_PX = { tick: 11, small: 12 } as const;
