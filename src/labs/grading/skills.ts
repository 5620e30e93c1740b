import type { Lab, LabCheck, Skill } from '../lab.ts';
import type { LabLink } from '../link.ts';
import type { LabCheckResult, LabRunFailure } from './result.ts';

/** The skills in the order of learning, with their titles and default points. */
export const SKILLS = [
  { skill: 'basics', title: 'Normal operation', points: 10 },
  { skill: 'safety', title: 'Safety', points: 50 },
  { skill: 'progress', title: 'Progress', points: 30 },
  { skill: 'efficiency', title: 'Efficiency', points: 10 },
] as const satisfies readonly { skill: Skill; title: string; points: number }[];

/** Returns a lab as a link grades it. With points by skill, superseded checks are left out. */
export const withScheme = <Graded extends Pick<Lab, 'checks'>>(
  lab: Graded,
  { credit }: { readonly credit?: LabLink['credit'] },
): Graded =>
  credit === 'skills'
    ? { ...lab, credit, checks: lab.checks.filter(({ isSuperseded }) => !isSuperseded) }
    : lab;

/** Returns the skill that a check tests, unless it is required and so belongs to the basics. */
export const skillOf = ({ kind, skill }: LabCheck): Skill =>
  skill ?? (kind === 'scenario' ? 'safety' : 'progress');

/** A violation of safety counts against safety in any check, and a missed deadline does not. */
const blame = (own: Skill, { concerns }: LabRunFailure): Skill =>
  own !== 'basics' && (concerns === 'safety' || own === 'safety') ? (concerns ?? own) : own;

/** The results that count for one skill. */
export interface SkillGroup<Check extends LabCheckResult = LabCheckResult> {
  readonly skill: Skill;
  readonly title: string;
  readonly hasFailed: boolean;
  readonly checks: readonly Check[];
}

/** Groups results by the skills that the lab tests. Failed groups come first, and so do a group's failures. */
export const groupBySkill = <Check extends LabCheckResult>(
  checks: readonly Check[],
): readonly SkillGroup<Check>[] => {
  const tested = new Set(checks.map(({ skill }) => skill));
  const filedUnder = ({ failure, skill }: Check): Skill =>
    failure !== null && tested.has(blame(skill, failure)) ? blame(skill, failure) : skill;
  const isFailed = ({ status }: Check): boolean => status === 'failed';
  return SKILLS.filter(({ skill }) => tested.has(skill))
    .map(({ skill, title }) => {
      const own = checks
        .filter((check) => filedUnder(check) === skill)
        .sort((one, other) => Number(isFailed(other)) - Number(isFailed(one)));
      return { skill, title, hasFailed: own.some(isFailed), checks: own };
    })
    .sort((one, other) => Number(other.hasFailed) - Number(one.hasFailed));
};
