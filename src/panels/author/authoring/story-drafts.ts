import { keepFormerEngine } from '../../../scenario/engine-revision.ts';
import { formatScenario, parseScenarioFile } from '../../../scenario/files/file.ts';
import { withRevision } from '../../../scenario/revisions.ts';
import { UNTITLED_STORY } from '../../../scenario/stories/untitled.ts';
import { createDraftSaver, readDrafts, type StoredDraft } from '../../../session/course/drafts.ts';
import { pageSession } from '../../../session/store.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';

/** The storage key of the story drafts. Each draft's text is a scenario file. */
const STORAGE_KEY = 'quorate.stories';

/** Lists the stories that were authored on this device. */
export const listStoryDrafts = (): readonly StoredDraft[] => readDrafts(STORAGE_KEY);

const wordsOf = ({
  captions = [],
  challenge,
  protocol,
  title,
}: Scenario): readonly (string | undefined)[] => [
  protocol,
  title,
  challenge?.goal,
  ...captions.flatMap(({ ask, text }) => [text, ask?.question]),
];

/**
 * Returns the open story as a draft to store. Returns null if it is a built-in story, has neither captions nor a
 * challenge, or is stored already.
 */
const unsavedDraft = (): StoredDraft | null => {
  const { run } = pageSession.store.getState();
  if (run === null) return null;
  const { protocol, scenario } = run;
  const isOwn = protocol.scenarios.every((entry) => entry.scenario !== scenario);
  if (!isOwn || !(scenario.captions?.length || scenario.challenge)) return null;
  const text = formatScenario(withRevision(protocol, scenario));
  if (listStoryDrafts().some((draft) => draft.text === text)) return null;
  return { title: `${protocol.title}: ${scenario.title ?? UNTITLED_STORY}`, text };
};

/** Stores the open story as a draft. Call it after the author has worked on the story's text. */
export const saveOpenStory = (): void => {
  const draft = unsavedDraft();
  if (draft !== null) createDraftSaver(STORAGE_KEY)(draft);
};

/**
 * Stores the open story as a draft after every edit, but not when a link, a file or the Back button opens it. Returns a
 * function that unsubscribes.
 */
export const autosaveStoryDrafts = (): (() => void) => {
  let latest = pageSession.store.getState().run?.scenario;
  let save = createDraftSaver(STORAGE_KEY);
  return pageSession.store.subscribe(({ canUndo, run, visit }, before) => {
    // An edit is recognised by the undo step that it adds. Opening a link or a file clears the undo history instead.
    const isEdit = visit.isNew && canUndo;
    if (run === null || (run.scenario === latest && visit === before.visit)) return;
    // An edit overwrites the current draft only if it keeps that draft's title, goal, captions and questions, or just
    // updates outdated captions. Any other change starts a new draft, so that no text is lost.
    const words = wordsOf(run.scenario);
    const isUpdate = before.ownWords?.isOutdated === true && visit === before.visit && isEdit;
    const hasAllWords =
      !latest || isUpdate || wordsOf(latest).every((each) => words.includes(each));
    const draft = isEdit ? unsavedDraft() : null;
    if (!hasAllWords || (draft === null && run.scenario !== latest))
      save = createDraftSaver(STORAGE_KEY);
    latest = run.scenario;
    if (draft !== null) save(draft);
  });
};

/** Loads a draft, and returns a function that replaces the open scenario with it. */
export const loadStoryDraft = async ({ text }: StoredDraft): Promise<() => void> => {
  const { openParsedStory, parseStoryText } = await import('./story-text.ts');
  const parsed = parseScenarioFile(text);
  // An earlier version of the page may have stored the draft. Like an old link, it keeps that version's engine
  // behaviour, so its run does not change.
  const read = await parseStoryText(
    parsed.kind === 'problem' ? text : formatScenario(keepFormerEngine(parsed.scenario)),
  );
  return () => {
    const [problem] = openParsedStory(read);
    if (problem) pageSession.store.setState({ notices: [problem.sentence] });
    else pageSession.store.getState().ownWords?.accept();
  };
};
