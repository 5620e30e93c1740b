import type { SweepView } from '../../compare/sweeps/sweep-address.ts';
import type { ComparisonView } from '../../compare/table/address.ts';
import type { LinkedChallenge } from '../../course/challenges/address.ts';
import type { LinkedProblem } from '../../course/design/address.ts';
import type { Lab } from '../../labs/lab.ts';
import type { LabLink } from '../../labs/link.ts';
import type { LinkProblem } from '../../scenario/links/link-problem.ts';

/** A shareable link, or the reason it cannot be made. */
export type LinkOrError =
  | { readonly kind: 'link'; readonly hash: string; readonly url: string }
  | { readonly kind: 'problem'; readonly problem: LinkProblem };

/** Whether a link holds all branches or only the current one. */
export type LinkBranchScope = 'all' | 'branch';

/** A lab, and the link that opened it. */
export interface OpenedLab {
  readonly lab: Lab;
  readonly link: LabLink;
  /** True if the link's code comes from the student's own file or saved progress, so that it becomes their draft. */
  readonly isOwnCode?: boolean;
}

/** A page that is shown instead of a run. */
export type PageRoute =
  | { readonly kind: 'problem'; readonly problem: LinkProblem }
  | { readonly kind: 'compare'; readonly comparison: ComparisonView }
  | { readonly kind: 'challenge'; readonly challenge: LinkedChallenge }
  /** A design problem. The address bar is kept equal to `hash`. */
  | { readonly kind: 'design'; readonly linked: LinkedProblem; readonly hash: string }
  /** A role play. The address bar is kept equal to `hash`. */
  | { readonly kind: 'role-play'; readonly hash: string }
  | { readonly kind: 'course'; readonly hash: string }
  /** A heading or text slide of the lecture that this browser tab is following. */
  | { readonly kind: 'slide'; readonly hash: string }
  /** A lab. The address bar is kept equal to `hash`. */
  | { readonly kind: 'lab'; readonly opened: OpenedLab; readonly hash: string }
  /** The library. `page` is the ID of a protocol or of a page about all protocols, or null for the map of protocols. */
  | {
      readonly kind: 'library';
      readonly page: string | null;
      readonly query: string;
      /** The section to show, such as a protocol's Summary or a table that compares rival protocols. */
      readonly section: string | null;
      /** The ID of a rule whose counterexample opens on top of the protocol's page, or null. */
      readonly why: string | null;
    }
  | { readonly kind: 'help'; readonly page: string; readonly anchor: string }
  | { readonly kind: 'sweep'; readonly sweep: SweepView };

/** The page on screen. The session holds a run when the kind is `run`, and may hold one in a lab. */
export type AppRoute = { readonly kind: 'loading' } | { readonly kind: 'run' } | PageRoute;
