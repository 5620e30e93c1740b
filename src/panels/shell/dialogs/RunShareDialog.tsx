import { isAssignedItem, useCourseContext } from '../../../session/course/context.ts';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import { useRunFileActions } from '../../author/script/use-run-file-actions.tsx';
import SharePopover from '../../author/share/SharePopover.tsx';

const FileMenu = () => {
  const { input, open, save } = useRunFileActions();
  // A file would give away an assignment's answers.
  const canSave = !useCourseContext(isAssignedItem);
  return (
    <>
      <MenuButton
        large
        groups={() => [
          [
            canSave && { label: 'Save this run as a file', onSelect: save },
            { label: 'Open a file…', onSelect: open },
          ],
        ]}
      >
        File
      </MenuButton>
      {input}
    </>
  );
};

/** The Share of the page's run. Its File menu is passed in, because a file can open pages that have a Share too. */
export const RunShareDialog = () => <SharePopover fileMenu={<FileMenu />} />;
