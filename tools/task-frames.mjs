// Gives each generator function of a protocol a twin that is a state machine: `explore` can set that back to where it stood.
// Everywhere else the generator runs as it was written.
import { stateMachine, Untranslatable } from './state-machine.mjs';
import { edited, nodesIn } from './syntax-tree.mjs';

/** Edits that add the twins to a file; no line moves. A function that cannot be translated stays without one. */
export function taskFrameEdits(code, tree) {
  const nodes = nodesIn(tree);
  if (!nodes.some(({ generator }) => generator)) return [];
  const line = onOneLine(code, nodes);
  return nodes.flatMap((node) => {
    const isMethod = node.type === 'MethodDefinition' && !node.static && !node.computed;
    const generator = isMethod ? node.value : node.type === 'FunctionDeclaration' && node;
    if (!generator || !generator.generator || generator.async || !generator.body) return [];
    try {
      return withTwin(line, generator, isMethod ? node.key : node.id, isMethod, node.start);
    } catch (error) {
      if (!(error instanceof Untranslatable)) throw error;
      return [];
    }
  });
}

/** The function's name goes to one that chooses between the generator and its twin. */
function withTwin(line, generator, name, isMethod, start) {
  const { params, body, end } = generator;
  if (
    nodesIn(body).some(({ type, value }) => type === 'TemplateElement' && value.raw.includes('\n'))
  )
    throw new Untranslatable('a template of several lines');
  const [prefix, keyword, owner] = isMethod ? ['#', '', 'this.'] : ['', 'function ', ''];
  const own = line.slice(name.start, name.end);
  const stem = prefix + own.replace('#', '_');
  const passed = params.map(({ type }, at) => `${type === 'RestElement' ? '...' : ''}$${at}`);
  const call = (ending) => `${owner}${stem}$${ending}(${passed.join()})`;
  const chooser = `${keyword}${own}(${passed.join()}){return $LocalVariables.captured===null?${call('task')}:${call('frame')}}`;
  const signature = line.slice(name.end, body.start);
  const twin = `${keyword}${stem}$frame${signature}${stateMachine(line, generator)}`;
  return [
    { start, end: name.end, text: `${chooser} ${keyword}*${stem}$task` },
    { start: end, end, text: twin },
  ];
}

/** With spaces for comments and line breaks: everything keeps its offset. */
function onOneLine(code, nodes) {
  const texts = nodes.filter(({ type }) => type === 'Literal' || type === 'TemplateElement');
  const masked = edited(
    code,
    texts.map(({ start, end }) => ({ start, end, text: '_'.repeat(end - start) })),
  );
  const blanks = [...masked.matchAll(/\/\/.*|\/\*[^]*?\*\/|\s/g)].map(({ index, 0: text }) => ({
    start: index,
    end: index + text.length,
    text: ' '.repeat(text.length),
  }));
  return edited(code, blanks);
}
