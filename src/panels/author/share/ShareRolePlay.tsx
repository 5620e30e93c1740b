import { type ComponentProps, useState } from 'react';
import { useStore } from 'zustand';
import { packNote } from '../../../scenario/links/note.ts';
import { noteAtDecision, useOpenedRolePlay } from '../../../session/role-play/opened.ts';
import type { RolePlayController } from '../../../session/role-play/player.ts';
import { rolePlayLinksOf } from '../../../session/role-play/share.ts';
import { AddToCourseMenu, type SlidePlayablePart } from './AddToCourseMenu.tsx';
import { LINK_START_LABELS, LinkStartChooser } from './LinkStartChooser.tsx';
import { NoteField } from './NoteField.tsx';
import { ShareDialog } from './ShareDialog.tsx';
import { stagePicture } from './shared-picture.ts';

interface ShareRolePlayProps
  extends Pick<ComponentProps<typeof ShareDialog>, 'anchor' | 'onClose'> {
  readonly player: RolePlayController;
  readonly title: string;
}

const offer = (label: string, plays: string, link: string): SlidePlayablePart => ({
  label,
  plays,
  itemNow: () => ({ link, title: '' }),
});

const download = async (title: string, protocol: string, address: string): Promise<string> =>
  (await import('./download-html.ts')).downloadStandaloneHtml({
    title,
    address,
    protocols: [protocol],
    rolePlays: [protocol],
  });

/** The Share dialog of a role play. It links to the question or result on screen, or to the first decision. */
export const ShareRolePlay = ({ anchor, onClose, player, title }: ShareRolePlayProps) => {
  const state = useStore(player.store);
  const { index, isOver, shown } = state;
  const [words, setWords] = useState(noteAtDecision(useOpenedRolePlay()?.note, state) ?? '');
  const [start, setStart] = useState<'moment' | 'start'>('moment');
  const links = rolePlayLinksOf(player, packNote(words));
  const isMoment = start === 'moment';
  const place = isMoment && !isOver ? `decision ${index + 1}` : 'the first decision';
  const link = {
    title,
    hash: links[start],
    embeddedHash: isMoment ? links.embeddedMoment : links.wholeSlide,
    label: LINK_START_LABELS[start].label,
    opens: isMoment && shown && !isOver ? `this result of ${place}` : place,
  };
  const whole = offer('Every decision', 'every decision', links.wholeSlide);
  const rest = offer('From here on', `from decision ${index + 1} on`, links.restSlide);
  const single = offer(
    'Only this decision',
    `this question, then ${shown ? 'the choice on screen' : 'the worst choice'} and the correct one`,
    links.singleSlide,
  );
  const { runNow, ...cluster } = stagePicture(player.session);
  return (
    <ShareDialog
      {...{ anchor, link, onClose }}
      title="Share this role play"
      // Before a choice, the message diagram would show what the server cannot know.
      picture={isOver ? undefined : { ...cluster, ...(shown && runNow && { runNow }) }}
      download={() => download(title, player.protocol.id, link.hash)}
      choices={
        <>
          <NoteField
            text={words}
            isShared={isMoment}
            onChange={(text) => {
              setWords(text);
              setStart('moment');
            }}
          />
          <LinkStartChooser choices={['moment', 'start']} start={start} onChange={setStart} />
        </>
      }
    >
      <AddToCourseMenu
        similarTo={links.start}
        parts={isOver ? [whole] : isMoment && index > 0 ? [rest, single] : [whole, single]}
      />
    </ShareDialog>
  );
};
