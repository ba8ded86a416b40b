import type { useLabStore } from './labStore';

/** Reports to the lab when the window is hidden or shown, so that it can save power. Returns a function to stop. */
export function reportVisibility(lab: ReturnType<typeof useLabStore>): () => void {
  const report = (): void => {
    // Ignore failures while disconnected: visibility is reported again on reconnect.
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
