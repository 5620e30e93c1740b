import { loadExperiments, setUpExperiment } from '../../../narration/setup.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import { experimentId } from '../../../scenario/experiment-id.ts';
import { REAL_SYSTEMS, systemSetupOf } from '../../../scenario/real-systems.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { findName, unknownName } from '../../../story/names.ts';
import { type FigureRun, loadFigureRun } from '../../chapters/embeds.ts';
import { CourseError } from '../../course.ts';
import { itemLink } from '../../course-text.ts';

const loadExperiment = async (protocol: Protocol, id: string): Promise<Scenario> => {
  const experiments = await loadExperiments(protocol);
  const experiment = experiments.find((each) => findName(id, [experimentId(each)]));
  if (experiment === undefined)
    throw new CourseError(unknownName('experiment', id, experiments.map(experimentId)));
  return setUpExperiment(protocol, experiment).scenario;
};

const loadSystem = (protocol: Protocol, typed: string): Scenario => {
  const ids = REAL_SYSTEMS.filter((each) => each.protocol === protocol.id).map(({ id }) => id);
  const id = findName(typed, ids);
  if (id !== undefined) return systemSetupOf(protocol, id);
  throw new CourseError(
    ids.length > 0
      ? unknownName('system', typed, ids)
      : `${protocol.title} models no real system. Remove "system=" from the link.`,
  );
};

/** Loads the run of a slide's figure: a rule's counterexample, or a link with the experiment or real system that it names. Throws a `CourseError`. */
export const loadSlideRun = async (target: string, isRule = false): Promise<FigureRun> => {
  if (isRule) return loadFigureRun({ source: { kind: 'rule', rule: target } });
  const [, page = ''] = itemLink(target).split('/');
  // A custom protocol can have such an ID.
  if (['design', 'challenge', 'exercise', 'labs'].includes(page) && !(await loadProtocol(page)))
    throw new CourseError(
      'A figure cannot show a design problem, challenge, exercise or lab. Add its link as an item of its own, or draw a placement with "figure: map".',
    );
  const run = await loadFigureRun({ source: { kind: 'link', link: target } });
  const { protocol } = run;
  const query = new URLSearchParams(/\/free-play\?(.*)/i.exec(itemLink(target))?.[1]);
  const [system, experiment] = [query.get('system'), query.get('try')];
  const scenario =
    system === null
      ? experiment !== null && (await loadExperiment(protocol, experiment))
      : loadSystem(protocol, system);
  return scenario ? { protocol, scenario, played: scenario } : run;
};
