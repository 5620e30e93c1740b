import { CHIP_TRAY_HEIGHT } from '../stage/chips/chip-geometry.ts';
import { cardFrameAttributesOf } from '../stage/clients/card-frame.ts';
import { labelCentreWithinSpan, ROLE_FONT_SIZE, textWidth } from '../stage/labels/text-fit.ts';
import { chooseStageBounds, defaultNodePositions } from '../stage/layout/arrange-stage.ts';
import type { Size } from '../stage/layout/geometry.ts';
import { nodeLabelSpans } from '../stage/layout/label-spans.ts';
import { layoutStage, type StageLayout } from '../stage/layout/layout.ts';
import { fitEpochLabel, type NodeMetrics } from '../stage/layout/node-metrics.ts';
import { roleLabelPoint, rowTopOf } from '../stage/layout/row-slots.ts';
import { lanePath, lineBetween } from '../stage/links/lanes.ts';
import {
  discTextBaselines,
  HALO_PIXELS,
  MIN_RADIUS_FOR_TWO_LINES,
  nameFontSize,
  timeoutRingPath,
  timeoutRingWidth,
} from '../stage/nodes/glyph-geometry.ts';

const valuesOf = (scene: Element, selector: string, attribute: string): readonly string[] =>
  [...scene.querySelectorAll(selector)].map((each) => each.getAttribute(attribute) ?? '');

const endsOf = (link: string): readonly [from: string, to: string] => {
  const [from = '', to = ''] = link.split('>');
  return [from, to];
};

const resizeServers = (scene: Element, metrics: NodeMetrics): void => {
  const parts = (name: string) => scene.querySelectorAll<SVGElement>(`.NodeGlyph-${name}`);
  const set = (name: string, attribute: string, value: string | number): void => {
    for (const part of parts(name)) part.setAttribute(attribute, `${value}`);
  };
  const { radius } = metrics;
  const inner = radius - timeoutRingWidth(metrics) / 2;
  const lines = discTextBaselines(radius);
  set('halo', 'r', radius + HALO_PIXELS);
  set('plate', 'r', radius);
  set('disc', 'r', inner);
  set('gaps', 'r', inner);
  set('ring', 'd', timeoutRingPath(inner));
  set('name', 'y', lines.name);
  set('epoch', 'y', lines.epoch);
  for (const name of parts('name')) name.style.fontSize = nameFontSize(radius);
  for (const label of parts('epoch')) {
    label.dataset['whole'] ??= label.textContent;
    const [word = '', epoch] = label.dataset['whole'].split(' ');
    const { text, length } = fitEpochLabel(word, Number(epoch), radius, lines.epoch);
    label.textContent = text;
    if (length === undefined) label.removeAttribute('textLength');
    else label.setAttribute('textLength', `${length}`);
  }
};

const resizeClients = (scene: Element, { clients }: StageLayout): void => {
  for (const [id, place] of clients)
    for (const [name, attributes] of Object.entries(cardFrameAttributesOf(place))) {
      const part = scene.querySelector(`[data-node="${id}"] .ClientGlyph-${name}`);
      for (const [attribute, value] of Object.entries(attributes))
        part?.setAttribute(attribute, `${value}`);
    }
};

const moveLabels = (scene: Element, layout: StageLayout): void => {
  // These invisible click targets lead to where the labels were.
  for (const bridge of scene.querySelectorAll('.Chips-bridge')) bridge.remove();
  for (const [id, span] of nodeLabelSpans(layout)) {
    const part = (selector: string) =>
      scene.querySelector<SVGElement>(`[data-node="${id}"] ${selector}`);
    const role = part('.NodeGlyph-role');
    const { x, y } = roleLabelPoint(layout, id, textWidth(role?.textContent ?? '', ROLE_FONT_SIZE));
    role?.setAttribute('x', `${x}`);
    role?.setAttribute('y', `${y}`);
    part('.Chips-row')?.setAttribute('transform', `translate(0 ${rowTopOf(layout, id)})`);
    const tray = part('[data-tray-width]');
    const centre = labelCentreWithinSpan(span, Number(tray?.dataset['trayWidth']));
    tray?.setAttribute('transform', `translate(${centre} ${CHIP_TRAY_HEIGHT / 2})`);
  }
};

/**
 * Moves a scene that was rendered at another size to where the live stage will draw it, by the stage's own
 * layout. Returns false if the stage is so small that it would draw the servers differently.
 */
export const fitScene = (scene: SVGSVGElement, pixels: Size): boolean => {
  const servers = valuesOf(scene, '.NodeGlyph-node', 'data-node');
  const clients = valuesOf(scene, '.ClientGlyph-client', 'data-node');
  const links = valuesOf(scene, '[data-link]', 'data-link').map(endsOf);
  const homes = new Map(valuesOf(scene, '[data-home]', 'data-home').map(endsOf));
  const nodes = { planned: { servers, clients }, clients, homes, positions: {} };
  const frame = chooseStageBounds(pixels, nodes, { hasOverlay: false });
  const layout = layoutStage(defaultNodePositions(nodes, frame), {}, frame.covered);
  if (layout.metrics.radius < MIN_RADIUS_FOR_TWO_LINES) return false;
  scene.setAttribute('viewBox', `0 0 ${frame.size.width} ${frame.size.height}`);
  for (const [id, { x, y }] of layout.points)
    scene.querySelector(`[data-node="${id}"]`)?.setAttribute('transform', `translate(${x} ${y})`);
  for (const [from, to] of links)
    for (const path of scene.querySelectorAll(`[data-link="${from}>${to}"] > path`))
      path.setAttribute('d', lanePath(lineBetween(layout, from, to)));
  resizeServers(scene, layout.metrics);
  resizeClients(scene, layout);
  moveLabels(scene, layout);
  return true;
};
