import { PasteLinkField } from '../../common/PasteLinkField.tsx';
import { ProblemMessage } from './CoursePageFrame.tsx';

/** Says why the link of a course or a chapter cannot be opened, and offers to repair it. */
export const BrokenLinkNotice = ({ error }: { readonly error: string }) => (
  <>
    <h1>This link cannot be opened</h1>
    <ProblemMessage text={error} />
    <PasteLinkField />
  </>
);
