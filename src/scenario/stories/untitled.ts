/** The title of a story until its author renames it. */
export const UNTITLED_STORY = 'Untitled story';
