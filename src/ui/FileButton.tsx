import { useRef } from 'react';
import { Button, type ButtonProps } from './Button.tsx';

interface FileButtonProps extends ButtonProps {
  readonly multiple?: boolean;
  /** Chooses all files below a folder, named by their paths. */
  readonly isFolder?: boolean;
  readonly onFiles: (files: readonly File[]) => void;
}

/** A button that opens the file chooser. */
export const FileButton = ({
  multiple = false,
  isFolder = false,
  onFiles,
  ...button
}: FileButtonProps) => {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button large {...button} onClick={() => input.current?.click()} />
      <input
        ref={input}
        type="file"
        hidden
        multiple={multiple}
        {...(isFolder && { webkitdirectory: '' })}
        onChange={({ target }) => {
          onFiles(
            [...(target.files ?? [])].map((file) =>
              isFolder ? new File([file], file.webkitRelativePath) : file,
            ),
          );
          // Lets the same file be chosen again.
          target.value = '';
        }}
      />
    </>
  );
};
