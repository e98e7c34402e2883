// The pages are src/docs as they are. This file adds the navigation, and files beside the pages to which they link.
import { cpSync, readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitepress'

const root = fileURLToPath(new URL('../../../..', import.meta.url))
const docs = join(root, 'src/docs')
const version = readFileSync(join(root, 'pom.xml'), 'utf8').match(/<version>([^<]+)<\/version>/)[1]

/** Lists the pages of a folder: first the named ones, and then the rest in alphabetical order. */
function pages(folder, ...first) {
  const all = readdirSync(join(docs, folder)).filter((file) => file.endsWith('.md')).map((file) => basename(file, '.md'))
  return [...new Set([...first, ...all.sort()])].map((page) => folder + '/' + page)
}

const groups = {
  'Getting started': ['getting-started'],
  Guides: pages('guides', 'member-events', 'messaging', 'testing', 'security', 'monitoring', 'kubernetes',
    'docker-and-clouds', 'serf-and-memberlist', 'service-discovery', 'migrating-from-eureka', 'scheduled-jobs', 'sharding', 'caching', 'replicated-maps',
    'leader-election', 'migrating-from-hazelcast-and-jgroups'),
  Reference: pages('reference', 'guarantees', 'limits', 'compatibility', 'properties', 'endpoints', 'meters', 'troubleshooting'),
  Internals: pages('internals', 'architecture', 'algorithms', 'memory-bounds')
}

const title = (page) => readFileSync(join(docs, page + '.md'), 'utf8').match(/^# (.+)$/m)[1]

const files = new Set()

/** Lets a link that leaves src/docs lead to a copy of the file. */
function copyFiles(markdown) {
  const open = markdown.renderer.rules.link_open ?? ((tokens, index, options, env, self) =>
    self.renderToken(tokens, index, options))
  markdown.renderer.rules.link_open = (tokens, index, options, env, self) => {
    const href = tokens[index].attrGet('href')
    const folder = dirname(env.path ?? join(docs, 'index.md'))
    const target = join(folder, href.split('#')[0])
    if (href.startsWith('../') && relative(docs, target).startsWith('..')) {
      const file = relative(root, target)
      files.add(file)
      tokens[index].attrSet('href', relative(folder, join(docs, 'files', file)))
      tokens[index].attrSet('target', '_blank')
    }
    return open(tokens, index, options, env, self)
  }
}

/** The pages import Vue, which is installed here and not beside them. */
const vueOfThisFolder = {
  name: 'vue-of-this-folder',
  enforce: 'pre',
  resolveId(id, importer, options) {
    return /^vue(\/|$)/.test(id) && importer?.startsWith(docs)
      ? this.resolve(id, fileURLToPath(import.meta.url), { ...options, skipSelf: true }) : null
  }
}

export default defineConfig({
  srcDir: '..',
  srcExclude: ['site/**'],
  outDir: '../../../target/site',
  cacheDir: '../../../target/site-cache',
  title: 'Membership ' + version.replace('-SNAPSHOT', ' dev'),
  description: 'Cluster membership for Spring Boot, wire-compatible with HashiCorp memberlist and Serf',
  cleanUrls: false,
  markdown: { config: copyFiles },
  vite: { plugins: [vueOfThisFolder] },
  themeConfig: {
    sidebar: Object.entries(groups).map(([text, pages]) =>
      ({ text, items: pages.map((page) => ({ text: title(page), link: '/' + page })) })),
    outline: [2, 3],
    search: { provider: 'local' }
  },
  buildEnd({ outDir }) {
    for (const file of files) {
      cpSync(join(root, file), join(outDir, 'files', file), { recursive: true })
    }
  }
})
