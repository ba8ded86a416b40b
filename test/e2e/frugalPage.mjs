/**
 * Runs in the page, before its own scripts, and lowers the rate of the work that an open window repeats: at full rate,
 * that work takes more than one processor. Self-contained, because the function is sent to the page as text.
 */
export function frugalPage() {
  const FRAME_MS = 100;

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

  // The lab sends at most two frames without a response (`s`).
  const { send } = WebSocket.prototype;
  WebSocket.prototype.send = function (text) {
    if (JSON.parse(String(text)).t === 's') setTimeout(() => send.call(this, text), 2 * FRAME_MS);
    else send.call(this, text);
  };
}
