import { Lexer, lexer, type MarkedToken, type Token, type Tokens } from 'marked';
import { Fragment, type ReactNode } from 'react';
import { findDeepNesting } from '../../text/nesting.ts';

/** Returns whether an address may become a link. Only this site's `#/` routes and http(s) URLs may. */
const isSafe = (href: string): boolean => /^(?:#\/|https?:\/\/)/i.test(href);

const each = <Item,>(items: readonly Item[], render: (item: Item) => ReactNode): ReactNode =>
  // biome-ignore lint/suspicious/noArrayIndexKey: a text's tokens never change
  items.map((item, index) => <Fragment key={index}>{render(item)}</Fragment>);

/** Renders parsed Markdown. */
export const renderMarkdownTokens = (tokens: readonly Token[]): ReactNode =>
  each(tokens, renderMarkdownToken);

/**
 * Renders a list. Numbered items keep the numbers that were typed, which may be years. If every item has the same
 * number, they are counted up from it, as usual in Markdown.
 */
const renderList = ({ items, ordered, start }: Tokens.List): ReactNode => {
  const numberOf = ({ raw }: Tokens.ListItem): number => Number.parseInt(raw, 10);
  const isNumbered = ordered && items.some((item) => numberOf(item) !== start);
  const children = each(items, (item) => (
    <li value={isNumbered ? numberOf(item) : undefined}>{renderMarkdownTokens(item.tokens)}</li>
  ));
  return ordered ? <ol start={Number(start)}>{children}</ol> : <ul>{children}</ul>;
};

const renderTable = ({ header, rows }: Tokens.Table): ReactNode => (
  // biome-ignore lint/a11y/noNoninteractiveTabindex: a table that scrolls must be reachable by keyboard
  <table tabIndex={0}>
    <thead>
      <tr>
        {each(header, ({ align, tokens }) => (
          <th data-align={align}>{renderMarkdownTokens(tokens)}</th>
        ))}
      </tr>
    </thead>
    <tbody>
      {each(rows, (row) => (
        <tr>
          {each(row, ({ align, tokens }) => (
            <td data-align={align}>{renderMarkdownTokens(tokens)}</td>
          ))}
        </tr>
      ))}
    </tbody>
  </table>
);

/**
 * Renders one Markdown token as React elements. Raw HTML in a lecturer's text is displayed as text, never interpreted.
 */
export const renderMarkdownToken = (given: Token): ReactNode => {
  const token = given as MarkedToken; // the lexer has no extensions
  switch (token.type) {
    case 'paragraph':
      return <p>{renderMarkdownTokens(token.tokens)}</p>;
    case 'heading':
      return <h3>{renderMarkdownTokens(token.tokens)}</h3>;
    case 'blockquote':
      return <blockquote>{renderMarkdownTokens(token.tokens)}</blockquote>;
    case 'list':
      return renderList(token);
    case 'table':
      return renderTable(token);
    case 'code':
      return <pre translate="no">{token.text}</pre>;
    case 'codespan':
      return <code translate="no">{token.text}</code>;
    case 'strong':
      return <strong>{renderMarkdownTokens(token.tokens)}</strong>;
    case 'em':
      return <em>{renderMarkdownTokens(token.tokens)}</em>;
    case 'link':
      return isSafe(token.href) ? (
        <a href={token.href} rel="noreferrer">
          {renderMarkdownTokens(token.tokens)}
        </a>
      ) : (
        token.raw
      );
    case 'text':
      return token.tokens ? renderMarkdownTokens(token.tokens) : token.text;
    case 'html':
      return token.block ? <p>{token.raw}</p> : token.raw;
    case 'escape':
      return token.text;
    case 'br':
      return <br />;
    case 'hr':
      return <hr />;
    case 'space':
    case 'def':
      return null;
    default:
      return token.raw;
  }
};

interface MarkdownBlocksProps {
  readonly text: string;
  readonly lex?: (text: string) => readonly Token[];
}

/**
 * Renders Markdown text with block elements such as paragraphs and lists. Text that is nested too deeply is shown as a
 * plain paragraph.
 */
export const MarkdownBlocks = ({ lex = lexer, text }: MarkdownBlocksProps) =>
  findDeepNesting(text) ? <p>{text}</p> : renderMarkdownTokens(lex(text));

/** One line of Markdown. */
export const InlineMarkdown = ({ text }: { readonly text: string }) =>
  renderMarkdownTokens(Lexer.lexInline(text));
