import { COMMANDS_BY_HEADING } from '../../../session/commands/all-commands.ts';
import type { LabelledShortcut } from '../../../session/commands/command.ts';
import { editorShortcuts } from '../../../session/commands/editor.ts';
import {
  setCharacterKeysEnabled,
  useCharacterKeySetting,
} from '../../../session/keyboard/character-keys.ts';
import { pageSession } from '../../../session/store.ts';
import { formatShortcut } from '../../../text/shortcut.ts';
import { Dialog } from '../../../ui/Dialog.tsx';
import { Field } from '../../../ui/Field.tsx';
import { Switch } from '../../../ui/Switch.tsx';
import styles from './KeysDialog.module.css';

const SHORTCUTS_BY_HEADING: Readonly<Record<string, readonly LabelledShortcut[]>> = {
  ...COMMANDS_BY_HEADING,
  'Code editor': Object.values(editorShortcuts),
};

const CharacterKeysSwitch = () => {
  const isOn = useCharacterKeySetting((state) => state.hasCharacterKeys);
  const label = 'Single-key shortcuts';
  return (
    <div className={styles['switch']}>
      <Field
        label={label}
        htmlFor="character-keys"
        explanation="When they are off, letters, digits, punctuation and Space do not change the run. A screen reader passes these keys on only in its focus mode."
      >
        <Switch id="character-keys" label={label} on={isOn} onChange={setCharacterKeysEnabled} />
      </Field>
    </div>
  );
};

/** The list of keyboard shortcuts, with the switch for single keys. */
const KeysDialog = () => (
  <Dialog title="Keyboard shortcuts" onClose={pageSession.closeDialog}>
    <CharacterKeysSwitch />
    <div className={styles['groups']}>
      {Object.entries(SHORTCUTS_BY_HEADING).map(([heading, shortcuts]) => (
        <section key={heading} className={styles['group']}>
          <h3 className={styles['heading']}>{heading}</h3>
          <dl>
            {shortcuts.map((shortcut) => (
              <div key={shortcut.label} className={styles['line']}>
                <dt>{shortcut.label}</dt>
                <dd>
                  <kbd translate="no" className={styles['key']}>
                    {formatShortcut(shortcut)}
                  </kbd>
                </dd>
              </div>
            ))}
          </dl>
        </section>
      ))}
    </div>
  </Dialog>
);

export default KeysDialog;
