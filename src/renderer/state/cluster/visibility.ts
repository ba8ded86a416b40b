import type { useLabStore } from './labStore';

/** Tells the lab when the window is hidden or shown, so that it can save power. @returns a function that ends this */
export function reportVisibility(lab: ReturnType<typeof useLabStore>): () => void {
  const report = (): void => {
    // Without a connection there is nobody to tell, and the next one reports again.
    lab
      .lab()
      .setVisible(!document.hidden)
      .catch(() => undefined);
  };
  lab.onConnected(() => {
    if (document.hidden) report();
  });
  document.addEventListener('visibilitychange', report);
  return () => {
    document.removeEventListener('visibilitychange', report);
  };
}
