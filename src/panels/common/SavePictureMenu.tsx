import { MenuButton } from '../../ui/MenuButton.tsx';
import { type SavablePicture, savablePicturesOnScreen } from './shown-pictures.ts';
import type { AsyncActionState } from './use-async.ts';

/**
 * Returns menu groups that save each picture as SVG or PNG. Saving goes through `run`, which reports the file's name or
 * an error.
 */
export const savePictureMenuItems = (
  pictures: readonly SavablePicture[],
  run: AsyncActionState['run'],
) =>
  pictures.map(({ name, save }) =>
    (['svg', 'png'] as const).map((format) => ({
      label: `${name} as ${format.toUpperCase()}`,
      onSelect: () =>
        run(
          (signal) => save(format, signal),
          (fileName) => `Saved ${fileName}.`,
        ),
    })),
  );

/** The "Save picture" menu. It lists the page's own `pictures`, and those registered by the views on screen. */
export const SavePictureMenu = ({
  pictures,
  run,
}: { readonly pictures: readonly SavablePicture[] } & Pick<AsyncActionState, 'run'>) => (
  <MenuButton
    large
    groups={() => savePictureMenuItems([...pictures, ...savablePicturesOnScreen.getState()], run)}
  >
    Save picture
  </MenuButton>
);
