import { isAssignedItem, useCourseContext } from '../../../session/course/context.ts';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import { useRunFileActions } from '../../author/script/use-run-file-actions.tsx';
import SharePopover from '../../author/share/SharePopover.tsx';

const FileMenu = () => {
  const { input, open, save } = useRunFileActions();
  // An assignment's run cannot be saved, because the file would give away its answers.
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

/**
 * The Share dialog of the page's run. Its File menu is passed as a prop to avoid an import cycle: a file can open pages
 * that have a Share dialog too.
 */
export const RunShareDialog = () => <SharePopover fileMenu={<FileMenu />} />;
