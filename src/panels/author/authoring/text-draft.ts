import { keepFormerSize } from '../../../scenario/files/former-size.ts';
import { withRevision } from '../../../scenario/revisions.ts';
import { type FormValues, loadDraft, saveDraft } from '../../../session/storage/drafts.ts';
import { session } from '../../../session/store.ts';
import { saveOpenStory } from './story-drafts.ts';
import { textOfScenario } from './story-text.ts';

const printOpenScenario = (hasDetails: boolean): string => {
  const { run, storyDetails } = session.store.getState();
  if (run === null) return '';
  const { protocol, scenario } = run;
  // The bare text identifies stored drafts, so it must stay as earlier releases printed it.
  return hasDetails
    ? textOfScenario(protocol, withRevision(protocol, scenario), storyDetails)
    : textOfScenario(protocol, scenario);
};

/** Returns the name of the open story's draft. */
export const textDraftName = (): string => {
  const scenario = session.store.getState().run?.scenario;
  return `text.${scenario?.protocol}.${scenario?.title ?? ''}`;
};

/** Earlier releases kept one draft for all stories. It goes to the first story in which it is edited. */
const SHARED_DRAFT = 'text';

/** Drafts without a version predate the sizes of real systems. */
const version = '2';

const textOf = (draft: FormValues | null): string | undefined => {
  const text = draft?.['text'];
  return text === undefined || draft?.['version'] ? text : keepFormerSize(text);
};

/** Returns the open scenario as text. The author's comments and layout are kept while they still describe it. */
export const currentText = (): string => {
  const draft = loadDraft(`applied.${textDraftName()}`) ?? loadDraft('applied');
  const text = textOf(draft);
  return text !== undefined && draft?.['printed'] === printOpenScenario(false)
    ? text
    : printOpenScenario(true);
};

/** Returns the text that has been typed but not applied, if any. */
export const unappliedText = (name: string): string | undefined =>
  textOf(loadDraft(name) ?? loadDraft(SHARED_DRAFT));

/** Stores unapplied text, or deletes it if null. Returns false if the browser refuses. */
export const saveUnappliedText = (name: string, text: string | null): boolean => {
  const isSaved = saveDraft(name, text === null ? null : { text, version });
  // The text is found again through its story.
  saveOpenStory();
  if (isSaved) saveDraft(SHARED_DRAFT, null);
  return isSaved;
};

/** Records that a text has become the open scenario. */
export const saveAppliedText = (name: string, text: string): void => {
  saveDraft(`applied.${textDraftName()}`, { text, version, printed: printOpenScenario(false) });
  saveUnappliedText(name, null);
};
