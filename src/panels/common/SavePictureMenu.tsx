import { MenuButton } from '../../ui/MenuButton.tsx';
import { type SavablePicture, savablePicturesOnScreen } from './shown-pictures.ts';
import type { AsyncActionState } from './use-async.ts';

/** Offers each picture in either format. The action reports the result. */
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

/** A menu that saves a page's pictures, and those of its open views. */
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
