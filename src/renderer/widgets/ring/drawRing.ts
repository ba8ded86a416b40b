import type { ClusterSnapshot, NodeSnapshot } from '../../../shared/cluster/clusterSnapshot';
import type { MessageKind } from '../../../shared/cluster/control/toLab';
import type { NodeId } from '../../../shared/basics/ids';
import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import { colourOf, faded, type Colours } from '../ui/colours';
import type { DrawnMessage } from '../../state/cluster/messagesInFlight';
import { learnt, nodeState } from './nodeLook';
import { ARC_GAP_PX, arcWidthPx, type Place, type RingLayout } from './layout';

/** Shape that identifies a message's type in the cluster ring. The colour identifies the sender. */
export type MessageShape =
  | 'dot'
  | 'square'
  | 'box'
  | 'ring'
  | 'cross'
  | 'diamond'
  | 'hollowDiamond'
  | 'triangle';

export function shapeOf(kind: MessageKind): MessageShape {
  switch (kind) {
    case 'heartbeat':
      return 'dot';
    case 'append':
      return 'square';
    case 'snapshot':
      return 'box';
    case 'appendOk':
    case 'snapshotOk':
      return 'ring';
    case 'appendRefused':
    case 'voteRefused':
      return 'cross';
    case 'requestVote':
    case 'preVote':
      return 'diamond';
    case 'voteGranted':
      return 'hollowDiamond';
    case 'timeoutNow':
    case 'transferRequest':
      return 'triangle';
  }
}

/**
 * Returns the remaining fraction of a node's election timeout, 0 to 1, or null if no timer is running, such as on a
 * leader or a crashed node.
 * @param timersHeld whether a scenario has suspended the timers, except any that its current step lets expire
 */
export function timeoutLeft(node: NodeSnapshot, nowMs: number, timersHeld = false): number | null {
  const { electionFromMs: from, electionDeadlineMs: deadline } = node;
  if (node.process === 'crashed' || node.process === 'starting' || from === null || deadline === null)
    return null;
  if (timersHeld && deadline - from > MAX_TIMEOUT_MS / 2) return null;
  if (deadline <= from) return 0;
  return Math.min(1, Math.max(0, (deadline - nowMs) / (deadline - from)));
}

/** Room beyond the middle of an arc for its stroke, and for a chosen message between small nodes. */
const MARGIN_PX = 6;

/** Returns the box, in whole pixels, that holds all arcs and messages. A larger or fractional box costs more to composite. */
export function animatedBox({
  places,
  radius,
}: RingLayout): Record<'left' | 'top' | 'width' | 'height', number> {
  if (places.length === 0) return { left: 0, top: 0, width: 0, height: 0 };
  const reachPx = radius + ARC_GAP_PX + MARGIN_PX;
  const xs = places.map(({ x }) => x);
  const ys = places.map(({ y }) => y);
  const left = Math.floor(Math.min(...xs) - reachPx);
  const top = Math.floor(Math.min(...ys) - reachPx);
  return {
    left,
    top,
    width: Math.ceil(Math.max(...xs) + reachPx) - left,
    height: Math.ceil(Math.max(...ys) + reachPx) - top,
  };
}

/** Draws the election timer arcs and the messages in flight, on a canvas that covers `animatedBox`. */
export function drawRing(
  context: CanvasRenderingContext2D,
  layout: RingLayout,
  { nodes, leader, timersHeld }: Pick<ClusterSnapshot, 'nodes' | 'leader' | 'timersHeld'>,
  messages: readonly DrawnMessage[],
  nowMs: number,
  colours: Colours,
): void {
  const { left, top, width, height } = animatedBox(layout);
  const ratio = context.canvas.width / width;
  context.setTransform(ratio, 0, 0, ratio, -left * ratio, -top * ratio);
  context.clearRect(left, top, width, height);
  const places = new Map(layout.places.map((place) => [place.id, place]));
  for (const node of nodes) {
    const place = places.get(node.id);
    if (place === undefined) continue;
    const look = nodeState(node, leader);
    const colour = colourOf(colours, node.id);
    if (look === 'learner') drawArc(context, place, layout.radius, learnt(node, nodes) ?? 0, colour, [3, 3]);
    else if (look !== 'leader' && look !== 'oldLeader') {
      const remaining = timeoutLeft(node, nowMs, timersHeld) ?? 0;
      drawArc(context, place, layout.radius, remaining, look === 'paused' ? colours.faint : colour);
    }
  }
  const size = layout.radius > 28 ? Math.max(4.6, layout.radius / 9) : 3.4;
  for (const message of messages) drawMessage(context, places, layout.radius, message, size, colours);
}

function drawArc(
  context: CanvasRenderingContext2D,
  place: Place,
  radius: number,
  left: number,
  colour: string,
  dash: number[] = [],
): void {
  if (left <= 0) return;
  context.beginPath();
  context.arc(place.x, place.y, radius + ARC_GAP_PX, -Math.PI / 2, -Math.PI / 2 + left * 2 * Math.PI);
  context.lineWidth = dash.length > 0 ? 2 : arcWidthPx(radius);
  context.lineCap = left === 1 ? 'butt' : 'round';
  context.setLineDash(dash);
  context.strokeStyle = colour;
  context.stroke();
  context.setLineDash([]);
}

function drawMessage(
  context: CanvasRenderingContext2D,
  places: ReadonlyMap<NodeId, Place>,
  radius: number,
  message: DrawnMessage,
  size: number,
  colours: Colours,
): void {
  const from = places.get(message.trace.from);
  const to = places.get(message.trace.to);
  if (from === undefined || to === undefined) return;
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const edge = (radius + ARC_GAP_PX + 4) / length;
  const part = edge + (1 - 2 * edge) * message.progress;
  // Offset each message to the right of its path, so that a message and its reply do not overlap.
  const aside = 4 / length;
  const x = from.x + (to.x - from.x) * part - (to.y - from.y) * aside;
  const y = from.y + (to.y - from.y) * part + (to.x - from.x) * aside;
  const colour = colourOf(colours, message.trace.from);
  const lost = message.fade > 0;
  context.fillStyle = context.strokeStyle = lost ? faded(colours.bad, 1 - message.fade) : colour;
  context.lineWidth = 1.7;
  path(context, lost ? 'cross' : shapeOf(message.trace.kind), x, y, message.chosen ? size * CHOSEN : size);
  if (message.chosen !== true) return;
  context.strokeStyle = colours.accent;
  context.beginPath();
  context.arc(x, y, size * CHOSEN * 2.1, 0, 2 * Math.PI);
  context.stroke();
}

const CHOSEN = 1.35;

function path(context: CanvasRenderingContext2D, shape: MessageShape, x: number, y: number, r: number): void {
  context.beginPath();
  switch (shape) {
    case 'dot':
      context.arc(x, y, r * 0.82, 0, 2 * Math.PI);
      context.fill();
      break;
    case 'ring':
      context.arc(x, y, r * 0.72, 0, 2 * Math.PI);
      context.stroke();
      break;
    case 'square':
      context.rect(x - r * 0.85, y - r * 0.85, r * 1.7, r * 1.7);
      context.fill();
      break;
    case 'box':
      context.rect(x - r * 1.3, y - r * 1.3, r * 2.6, r * 2.6);
      context.stroke();
      context.beginPath();
      context.rect(x - r * 0.6, y - r * 0.6, r * 1.2, r * 1.2);
      context.fill();
      break;
    case 'cross':
      context.moveTo(x - r * 0.8, y - r * 0.8);
      context.lineTo(x + r * 0.8, y + r * 0.8);
      context.moveTo(x + r * 0.8, y - r * 0.8);
      context.lineTo(x - r * 0.8, y + r * 0.8);
      context.stroke();
      break;
    case 'triangle':
      context.moveTo(x, y - r * 1.2);
      context.lineTo(x + r * 1.15, y + r * 0.9);
      context.lineTo(x - r * 1.15, y + r * 0.9);
      context.closePath();
      context.fill();
      break;
    case 'diamond':
    case 'hollowDiamond':
      context.moveTo(x, y - r * 1.35);
      context.lineTo(x + r * 1.35, y);
      context.lineTo(x, y + r * 1.35);
      context.lineTo(x - r * 1.35, y);
      context.closePath();
      if (shape === 'diamond') context.fill();
      else context.stroke();
      break;
  }
}
