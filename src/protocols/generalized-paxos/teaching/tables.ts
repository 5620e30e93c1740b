import type { Tables } from '../../../kit/internal.ts';
import { tables as majority } from '../../families/tables/majority.ts';

/** The questions of the table of cases. */
export const tables: Tables = { ...majority, collisionNote: 'collision' };
