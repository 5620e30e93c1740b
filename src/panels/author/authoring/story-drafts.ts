import { keepFormerEngine } from '../../../scenario/engine-revision.ts';
import { formatScenario, parseScenarioFile } from '../../../scenario/files/file.ts';
import { withRevision } from '../../../scenario/revisions.ts';
import { UNTITLED_STORY } from '../../../scenario/stories/untitled.ts';
import { createDraftSaver, type Draft, readDrafts } from '../../../session/course/drafts.ts';
import { session } from '../../../session/store.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';

/** Each draft's text is a scenario file. */
const STORAGE_KEY = 'quorate.stories';

/** Lists the stories that were authored on this device. */
export const listStoryDrafts = (): readonly Draft[] => readDrafts(STORAGE_KEY);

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

/** Returns the open story as a draft, or null if it is no story of the author's own or is stored already. */
const unsavedDraft = (): Draft | null => {
  const { run } = session.store.getState();
  if (run === null) return null;
  const { protocol, scenario } = run;
  const isOwn = protocol.scenarios.every((entry) => entry.scenario !== scenario);
  if (!isOwn || !(scenario.captions?.length || scenario.challenge)) return null;
  const text = formatScenario(withRevision(protocol, scenario));
  if (listStoryDrafts().some((draft) => draft.text === text)) return null;
  return { title: `${protocol.title}: ${scenario.title ?? UNTITLED_STORY}`, text };
};

/** Stores the open story, because the author has worked on its text. */
export const saveOpenStory = (): void => {
  const draft = unsavedDraft();
  if (draft !== null) createDraftSaver(STORAGE_KEY)(draft);
};

/** Stores the open story after every edit, but not when a link, a file or Back opens it. Returns a function that stops. */
export const keepStoryDrafts = (): (() => void) => {
  let latest = session.store.getState().run?.scenario;
  let save = createDraftSaver(STORAGE_KEY);
  return session.store.subscribe(({ canUndo, run, visit }, before) => {
    // An edit is a new undo step. Opening something clears those steps.
    const isEdit = visit.isNew && canUndo;
    if (run === null || (run.scenario === latest && visit === before.visit)) return;
    // A version is replaced only by its own edit, and only if that has all its words.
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
export const loadStoryDraft = async ({ text }: Draft): Promise<() => void> => {
  const { playText, readText } = await import('./story-text.ts');
  const parsed = parseScenarioFile(text);
  // The page stored the draft, so it keeps its run as a link does.
  const read = await readText(
    parsed.kind === 'problem' ? text : formatScenario(keepFormerEngine(parsed.scenario)),
  );
  return () => {
    const [problem] = playText(read);
    if (problem) session.store.setState({ notices: [problem.sentence] });
    else session.store.getState().ownWords?.accept();
  };
};
