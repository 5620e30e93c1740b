import { loadProtocol } from '../../../protocols/index.ts';
import { type FigureRun, loadFigureRun } from '../../chapters/embeds.ts';
import { CourseError } from '../../course.ts';
import { itemLink } from '../../course-text.ts';
import { loadCodeOf } from '../../items/linked-code.ts';

/** Loads the run of a slide's figure: a rule's counterexample, or a link. Throws a `CourseError`. */
export const loadSlideRun = async (target: string, isRule = false): Promise<FigureRun> => {
  if (isRule) return loadFigureRun({ source: { kind: 'rule', rule: target } });
  const [, page = ''] = itemLink(target).split('/');
  // A custom protocol can have such an ID.
  if (['design', 'challenge', 'exercise', 'labs'].includes(page) && !(await loadProtocol(page)))
    throw new CourseError(
      'A figure cannot show a design problem, challenge, exercise or lab. Add its link as an item of its own, or draw a placement with "figure: map".',
    );
  await loadCodeOf(itemLink(target));
  const run = await loadFigureRun({ source: { kind: 'link', link: target } });
  if (run.unknownSetup !== undefined) throw new CourseError(run.unknownSetup);
  return run;
};
