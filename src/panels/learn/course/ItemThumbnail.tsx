import { protocolCatalogue } from '../../common/catalogue.ts';
import { StoryThumbnail } from '../library/StoryThumbnail.tsx';

/** The thumbnail of the library story `PROTOCOL/STORY`. */
export const ItemThumbnail = ({ storyKey }: { readonly storyKey: string }) => {
  const [protocol, story] = storyKey.split('/');
  const thumbnail = protocolCatalogue
    .find(({ id }) => id === protocol)
    ?.scenarios.find(({ id }) => id === story)?.thumbnail;
  return thumbnail && <StoryThumbnail {...thumbnail} />;
};
