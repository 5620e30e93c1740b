import type { LabSearch } from '../lab.ts';
import type { CodeBlock } from './blocks.ts';
import type { FileCheck } from './checks.ts';
import type { SuppliedServer } from './supplied.ts';

/** The parts of a lab file from which its protocol is built. */
export interface LabParts {
  readonly title: string;
  /** Set for a lab of the catalogue, whose judge is known to be right. */
  readonly isBuiltIn: boolean;
  /** The task, the reference and the hints. */
  readonly prose: string;
  readonly starter: string;
  readonly judge: CodeBlock;
  readonly server: SuppliedServer | undefined;
  readonly checks: readonly FileCheck[];
  readonly search: LabSearch;
}
