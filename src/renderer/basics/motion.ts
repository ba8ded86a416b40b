const query = window.matchMedia('(prefers-reduced-motion: reduce)');

/** Whether the user has enabled the system's reduced-motion setting, which may change at any time. */
export function prefersReducedMotion(): boolean {
  return query.matches;
}
