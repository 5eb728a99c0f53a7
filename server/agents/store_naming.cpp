#include "server/agents/store_naming.h"

#include "shared/core/wording.h"

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

/// Returns the words that follow “the store” in a sentence: the quoted name, or “without a name”.
QString calledText(const QString &name)
{
    return name.isEmpty() ? u"without a name"_s : core::quoted(name);
}

} // namespace

QString nameNoteOf(const NamingFacts &facts)
{
    QStringList sentences;
    if (facts.isInRules || facts.mayHaveSuccessor)
        sentences.append(
            u"No agent serves this store, so its requests wait.%1 If the same store is also listed "
            "under another name, merge the two stores with “sbctl store rename”."_s.arg(
                facts.isInRules ? u" Rules that name it apply to no other store."_s : QString()));
    constexpr qsizetype maxNamed = 5;
    QStringList unknown;
    for (const QString &name : facts.unknownNames.mid(0, maxNamed))
        unknown.append(core::quoted(name));
    if (!unknown.isEmpty())
        sentences.append(
            u"A policy or target names the store %1, which does not exist. Requests for this store "
            "are refused where that rule would match. If the rule means this store, give the store "
            "that name with “sbctl store rename”."_s.arg(core::alternatives(unknown)));
    return sentences.join(u' ');
}

QString anyNameNote()
{
    return u"It reports no stores, and takes requests for any name. A misspelt name would avoid "
           "the rules that name a store. Upgrade the agent, or create it again with --store."_s;
}

QString wrongNameNote(const QString &type, const QString &name, const QStringList &expected)
{
    QStringList stores;
    for (const QString &one : expected)
        stores.append(u"the store "_s + calledText(one));
    return u"It gets no jobs for its %1 store %2, because it is the agent of %3. Check its "
           "identity file and SB_CLUSTER_NAME. To give a store a new name, run “sbctl store "
           "rename”. For another store, create an agent with --store."_s.arg(
               type, calledText(name),
               stores.isEmpty() ? u"no store"_s : core::enumeration(stores));
}

QString foreignAliasNote(const QString &type, const QString &name, const QString &store)
{
    return u"It gets no %1 jobs, because it reports %2, as the store %3 did before it was renamed. "
           "If it serves that store, give it that name as SB_CLUSTER_NAME. Otherwise give it a "
           "name of its own, or run “sbctl store drop-alias”."_s.arg(
               type,
               name.isEmpty() ? u"a store without a name"_s : u"the name "_s + core::quoted(name),
               calledText(store));
}

QString displacedNameNote(const QString &type, const QString &name, const QString &store)
{
    return u"It gets no jobs for its %1 store %2, because another of its stores was called so "
           "before it became the store %3. Give each store a name of its own, or run “sbctl store "
           "drop-alias”."_s.arg(type, calledText(name), calledText(store));
}

QString unknownNameNote(const QString &type, const QString &name, const QString &store)
{
    return u"It reports the name %2, but gets the jobs of the %1 store %3. Check that it reaches "
           "that store. Then correct its SB_CLUSTER_NAME, or run “sbctl store rename”."_s.arg(
               type, core::quoted(name), calledText(store));
}

QString missingNameNote(const QString &type, const QString &store)
{
    return u"It reports no name for its %1 store, and gets the jobs of %2 only because it was "
           "created for that store. Check that it reaches that store. Then set its "
           "SB_CLUSTER_NAME to %2."_s.arg(type, core::quoted(store));
}

} // namespace sb::domain
