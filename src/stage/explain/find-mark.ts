import { type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import type { Point } from '../layout/geometry.ts';
import type { StageViewModel } from '../stage-view.ts';
import type { StageElementRef } from './explain-mark.ts';

/**
 * Selects the elements that let clicks through to the links and discs below. They are never an event's target, so they
 * are found by position.
 */
const CLICK_THROUGH =
  '[data-loss], [data-label], [data-tagged], [data-heading], [data-in-both], [data-mark="key"]';
const REACH_PIXELS = 3;

const isNear = (element: Element, { x, y }: Point): boolean => {
  const { bottom, left, right, top, width } = element.getBoundingClientRect();
  return width > 0 && Math.max(left - x, x - right, top - y, y - bottom) <= REACH_PIXELS;
};

const isInShape = (shape: SVGPathElement, { x, y }: Point): boolean => {
  const point = new DOMPoint(x, y).matrixTransform(shape.getScreenCTM()?.inverse());
  return shape.isPointInFill(point) || shape.isPointInStroke(point);
};

/**
 * Returns the element that a tooltip at a point of the window should explain, given the target of the pointer event.
 */
export const findMarkElement = (scene: Element, target: Element, point: Point): Element | null => {
  // A message in flight gets no tooltip, because it has its own card.
  if (target.closest('[data-message], [data-crowd]')) return null;
  const node = target.closest('[data-node]');
  const passive = node ? '[data-tagged], [data-in-both]' : CLICK_THROUGH;
  // Look for quorum shapes unless the pointer is on the disc itself. A quorum of one lies under its server's invisible
  // halo, and under the paths to its role and row.
  const isOnDisc = node !== null && !target.matches('[role="button"], path');
  const shapes = isOnDisc ? [] : scene.querySelectorAll<SVGPathElement>('path[data-members]');
  return (
    [...scene.querySelectorAll(passive)].findLast((each) => isNear(each, point)) ??
    target.closest('[data-mark], [data-tip]') ??
    [...shapes].findLast((each) => isInShape(each, point)) ??
    node
  );
};

const quorumStateOf = (shape: Element): Extract<StageElementRef, { kind: 'quorum' }>['state'] => {
  if (shape.matches('[data-structure]')) return 'example';
  if (shape.matches('[data-earlier="true"]')) return 'earlier';
  return shape.matches('[data-complete="true"]') ? 'complete' : 'gathering';
};

/**
 * The kinds of mark that concern one node. Each has its selector, and the attribute, on the element or an ancestor,
 * that names the node.
 */
const NODE_MARKS = [
  ['epoch', '[data-mark="epoch"]', 'data-node'],
  ['role', '[data-mark="role"]', 'data-node'],
  ['siblings', '[data-mark="note"][data-kind="conflict"]', 'data-node'],
  ['suspicion', '[data-mark="note"][data-kind="suspicion"], [data-suspect]', 'data-node'],
  ['note', '[data-mark="note"]', 'data-node'],
  ['key', '[data-mark="key"]', 'data-node'],
  ['heading', '[data-heading]', 'data-heading'],
  ['behind', '[data-tagged]', 'data-tagged'],
  ['overlap', '[data-in-both]', 'data-in-both'],
  ['node', '[data-node], [data-mark="card"]', 'data-node'],
] as const;

/**
 * Identifies what an element on the stage shows, from its attributes. `delivered` lists the past messages that the
 * stage still labels.
 */
export const readStageElementRef = (
  element: Element,
  { losses, messages }: StageViewModel,
  delivered: readonly MessageInFlight[],
): StageElementRef | null => {
  const members = element.getAttribute('data-members')?.split(' ');
  if (members) return { kind: 'quorum', members, state: quorumStateOf(element) };
  const [kind, , attribute] = NODE_MARKS.find(([, selector]) => element.matches(selector)) ?? [];
  if (kind && attribute) {
    const node = element.closest(`[${attribute}]`)?.getAttribute(attribute) ?? '';
    return { kind, node, text: element.textContent };
  }
  const loss = losses.find(
    ({ message }) => messageIdOf(message) === element.getAttribute('data-loss'),
  );
  if (loss) return { kind: 'loss', loss };
  const message = [...messages, ...delivered].find(
    (each) => messageIdOf(each) === element.getAttribute('data-label'),
  );
  return message ? { kind: 'message', message } : null;
};
