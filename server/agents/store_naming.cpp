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
            u"No agent serves this store, so its requests are on hold.%1 If the same store is also "
            u"listed under another name, merge the two with “sbctl store rename”."_s.arg(
                facts.isInRules ? u" Rules that refer to it do not apply to any other store."_s
                                : QString()));
    constexpr qsizetype maxNamed = 5;
    QStringList unknown;
    for (const QString &name : facts.unknownNames.mid(0, maxNamed))
        unknown.append(core::quoted(name));
    if (!unknown.isEmpty())
        sentences.append(
            u"A policy or target refers to the store %1, which does not exist. As a result, any "
            u"requests for this store that the rule would otherwise match are refused. If the rule "
            u"is meant for this store, use “sbctl store rename” to give the store that name."_s.arg(
                core::alternatives(unknown)));
    return sentences.join(u' ');
}

QString wrongNameNote(const QString &type, const QString &name, const QStringList &expected)
{
    QStringList stores;
    for (const QString &one : expected)
        stores.append(u"the store "_s + core::quoted(one));
    return u"It receives no jobs for its %1 store %2 because it is assigned to %3. Check its "
           u"identity file and SB_CLUSTER_NAME. To rename a store, run “sbctl store rename”. To "
           u"serve another store, create an agent with --store."_s.arg(
               type, calledText(name),
               stores.isEmpty() ? u"no store"_s : core::enumeration(stores));
}

QString secondStoreNote(const QString &type, const QString &name, const QString &other)
{
    return u"It receives no jobs for its %1 store %2 because it was not created for that store, "
           u"and "
           u"might be connected to the store %3. If it is, set its SB_CLUSTER_NAME to %3. "
           u"Otherwise, "
           u"create an agent with --store."_s.arg(type, core::quoted(name), core::quoted(other));
}

QString foreignAliasNote(const QString &type, const QString &name, const QString &store)
{
    return u"It receives no %1 jobs because it reports %2, which identified the store %3 before "
           u"that store was renamed. If the agent serves that store, set SB_CLUSTER_NAME to the "
           u"store's current name. Otherwise, use a unique store name or run “sbctl store "
           u"drop-alias”."_s.arg(type,
                                 name.isEmpty() ? u"a store without a name"_s
                                                : u"the name "_s + core::quoted(name),
                                 core::quoted(store));
}

QString displacedNameNote(const QString &type, const QString &name, const QString &store)
{
    return u"It receives no jobs for its %1 store %2 because that is the former name of another of "
           u"its stores (now the store %3). Give each store a unique name, or run “sbctl store "
           u"drop-alias”."_s.arg(type, calledText(name), core::quoted(store));
}

QString unknownNameNote(const QString &type, const QString &name, const QString &store)
{
    return u"It reports the name %2 but receives jobs for the %1 store %3. Check that it connects "
           u"to that store, then correct its SB_CLUSTER_NAME or run “sbctl store rename”."_s.arg(
               type, core::quoted(name), core::quoted(store));
}

QString missingNameNote(const QString &type, const QString &store)
{
    return u"It reports no name for its %1 store, and receives jobs for %2 only because it was "
           u"created for that store. Check that it connects to that store, then set its "
           u"SB_CLUSTER_NAME to %2."_s.arg(type, core::quoted(store));
}

} // namespace sb::domain
