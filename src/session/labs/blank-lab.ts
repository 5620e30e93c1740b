/*
 * The blank lab is only for Python, and for work that was begun there. Any other new author is sent to "Write your
 * own", which has the whole protocol kit.
 */
import { BLANK_LAB } from '../../labs/catalogue.ts';
import { loadLab } from '../../labs/load.ts';
import { listLabVersions, loadLabDraft, saveLabDraft } from './drafts.ts';
import { labTextsInLanguage } from './languages.ts';

const ADDRESS = `#/labs/${BLANK_LAB}`;

const hasWork = (): boolean =>
  loadLabDraft(BLANK_LAB) !== null || listLabVersions(BLANK_LAB, '').length > 0;

/**
 * Returns true if a hash is the blank lab's bare address, with no code, and this browser has no code for that lab
 * either.
 */
export const isFirstVisitToBlankLab = (hash: string): boolean => hash === ADDRESS && !hasWork();

/** Begins the blank lab's draft in Python, if the hash asks for that and there is no draft. */
export const startBlankLabInPython = async (hash: string): Promise<void> => {
  if (hash !== `${ADDRESS}?language=python`) return;
  const { starter } = labTextsInLanguage(await loadLab(BLANK_LAB), 'python');
  if (loadLabDraft(BLANK_LAB) === null)
    saveLabDraft(BLANK_LAB, { source: starter, passedSource: null });
};
