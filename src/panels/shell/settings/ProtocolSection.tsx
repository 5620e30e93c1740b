import { Field } from '../../../ui/Field.tsx';
import { ParameterControl } from '../../common/ParameterControl.tsx';
import { RealSystemParameterName } from '../../run/setup/RealSystemParameterName.tsx';
import styles from './SetupEditorPanel.module.css';
import { listEffectiveParameters } from './settings-form.ts';
import type { SetupEditor } from './use-setup-editor.ts';

/** The protocol's parameters that have an effect in the chosen modes. */
export const ProtocolSection = ({ form, change, protocol, scenario }: SetupEditor) => (
  <section className={styles['section']}>
    {listEffectiveParameters(protocol, form).map((specification) => (
      <Field
        key={specification.name}
        label={specification.label}
        explanation={
          <>
            <RealSystemParameterName
              protocol={protocol}
              scenario={{ ...scenario, parameters: form.parameters }}
              parameter={specification.name}
            />
            {specification.explanation}
          </>
        }
      >
        <ParameterControl
          specification={specification}
          value={form.parameters[specification.name]}
          onChange={(value) =>
            change({ parameters: { ...form.parameters, [specification.name]: value } })
          }
        />
      </Field>
    ))}
  </section>
);
