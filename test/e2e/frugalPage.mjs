/**
 * Runs in the page, before its own scripts, and lowers the rate of the work that an open window repeats: at full rate,
 * that work takes more than one processor. Self-contained, because the function is sent to the page as text.
 */
export function frugalPage() {
  const FRAME_MS = 100;
  const REFINEMENT_PAUSE_MS = 700;

  const request = window.requestAnimationFrame;
  const cancelled = new Set();
  let last = 0;
  window.requestAnimationFrame = (draw) => {
    const id = ++last;
    const waitMs = FRAME_MS - (performance.now() % FRAME_MS);
    setTimeout(() => request((nowMs) => cancelled.delete(id) || draw(nowMs)), waitMs);
    return id;
  };
  window.cancelAnimationFrame = (id) => void cancelled.add(id);

  // The lab sends at most two frames without a response (`s`). A prediction's batches after the first only refine it.
  const { send } = WebSocket.prototype;
  WebSocket.prototype.send = function (text) {
    const { t: type, m: method, a: args } = JSON.parse(String(text));
    const later = (/** @type {number} */ ms) => void setTimeout(() => send.call(this, text), ms);
    if (type === 's') later(2 * FRAME_MS);
    else if (method === 'predict' && args[0].seed > 1) later(REFINEMENT_PAUSE_MS);
    else send.call(this, text);
  };
}
