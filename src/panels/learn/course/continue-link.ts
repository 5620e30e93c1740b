import type { NextUnitStep } from '../../../course/unit-progress.ts';
import { stepAddress } from '../../../session/course/position.ts';
import { slugOf } from '../../../text/slug.ts';

/** Returns the address and the name of the place where a student continues a course. */
export const continueLinkOf = (
  courseAddress: string,
  { section, step }: NextUnitStep,
): { readonly href: string; readonly title: string } => {
  const { kind, title, topic } = step.item;
  return {
    href: section
      ? `${step.item.address.split('?')[0]}?section=${slugOf(section)}`
      : stepAddress(courseAddress, step),
    title: `${section ?? title}${kind === 'chapter' && topic !== '' ? ` (${topic})` : ''}`,
  };
};
