import { Lexer, type Token, Tokenizer, type Tokens } from 'marked';

/** Keeps as text the arithmetic and footnotes that Markdown would take for markup, and partly hide. */
class SlideTokenizer extends Tokenizer {
  readonly #source: string;

  constructor(source: string) {
    super();
    this.#source = source.toLowerCase();
  }

  /** The asterisks in `3*f+1`, `2**f` and `x^*` start no emphasis. */
  override emStrong(text: string, masked: string, previous = '') {
    const isOperator = /^(?:[a-z)^]\*(?!\*)|[\d*]\*)/i.test((previous || ' ') + text.slice(0, 2));
    return isOperator ? undefined : super.emStrong(text, masked, previous);
  }

  /** A line such as `[1]: Lamport` is hidden only if it gives the address of a link in the text. */
  override def(text: string): Tokens.Def | undefined {
    const token = super.def(text);
    if (token === undefined || token.title || token.tag.startsWith('^')) return undefined;
    const isUsed = this.#source.split(`[${token.tag.toLowerCase()}]`).length > 2;
    return isUsed && /^(?:#\/|https?:\/\/)/i.test(token.href) ? token : undefined;
  }
}

const createLexer = (source: string): Lexer =>
  new Lexer({ gfm: true, breaks: true, tokenizer: new SlideTokenizer(source) });

/** Parses a slide's prose, in which every line stays a line. */
export const lexProse = (prose: string): readonly Token[] => createLexer(prose).lex(prose);

/** Parses a figure's caption. */
export const lexCaption = (caption: string): readonly Token[] =>
  createLexer(caption).inlineTokens(caption);
