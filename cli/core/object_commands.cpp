#include "cli/core/object_commands.h"

#include "cli/core/access_notice.h"
#include "cli/core/effect_notice.h"
#include "cli/core/listing.h"
#include "cli/core/report.h"

#include <QJsonDocument>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

QString idIn(Session &session, const Subject &subject, const Invocation &given)
{
    session.requireLogin();
    return subject.find(session, given.argument(subject.argument));
}

NamedObject objectIn(Session &session, const Subject &subject, const Invocation &given)
{
    return lookUp(session, subject.routes, idIn(session, subject, given));
}

QByteArray bodyOf(const QJsonObject &object)
{
    return object.isEmpty() ? QByteArray() : QJsonDocument(object).toJson(QJsonDocument::Compact);
}

std::vector<Option> optionsToChange(const Subject &subject, const std::vector<Option> &own)
{
    return subject.hasEffect ? withEffectOption(own) : own;
}

QStringList confirmChange(Session &session, const Subject &subject, const Invocation &given,
                          const QByteArray &method, const QString &path, const QJsonObject &body)
{
    return subject.hasEffect ? confirmEffect(session, given, method, path, body) : QStringList();
}

QString withCapital(const QString &word)
{
    return word.front().toUpper() + word.sliced(1);
}

QString exampleOf(const Subject &subject, const QString &word, const QString &rest = {})
{
    return u"sbctl %1 %2 %3"_s.arg(subject.word, word, rest).trimmed();
}

QStringList examplesOf(const Subject &subject, const QString &word, QStringList rests)
{
    for (QString &rest : rests)
        rest = exampleOf(subject, word, rest);
    return rests;
}

bool isOption(const Filter &filter)
{
    return filter.option.name.startsWith(u'-');
}

QStringList valuesOf(const Filter &filter, const Invocation &given)
{
    if (isOption(filter) && filter.option.valueName.isEmpty() && given.has(filter.option.name))
        return {u"true"_s};
    if (isOption(filter))
        return given.options.value(filter.option.name);
    const QString argument = given.argument(filter.option.name);
    return {argument.isEmpty() ? filter.usual.value_or(QString()) : argument};
}

/// The route, query and columns of a list after applying the user's filters.
struct Selection
{
    QString path = {};
    client::Query query = {};
    std::vector<Column> columns = {};
    std::function<QJsonObject(QJsonObject)> forPeople = {};

    void narrow(const Filter &filter, const QString &value)
    {
        if (filter.route)
            path = contract::pathOf(filter.route, {value});
        else
            query.emplace_back(filter.parameter, value);
        query.append_range(filter.implied);
        std::erase_if(columns, [&](const Column &each) { return each.member == filter.repeated; });
    }
};

using ShowList = int (*)(Session &, const Invocation &, const Selection &);

Command listCommand(const Subject &subject, const QString &help, const std::vector<Column> &columns,
                    const ListParts &parts, ShowList show)
{
    Command command{.words = {subject.word, parts.word},
                    .help = help,
                    .examples = examplesOf(subject, parts.word, parts.examples)};
    for (const Filter &filter : parts.filters) {
        if (isOption(filter))
            command.options.push_back(filter.option);
        else
            (filter.usual ? command.optionalPositionals : command.positionals)
                .append(filter.option.name);
    }
    command.run = [=](Session &session, const Invocation &given) {
        session.requireLogin();
        Selection selection{.columns = columns, .forPeople = parts.forPeople};
        for (const Filter &filter : parts.filters) {
            for (const QString &value : valuesOf(filter, given))
                selection.narrow(filter, filter.find ? filter.find(session, value) : value);
        }
        if (selection.path.isEmpty())
            selection.path = contract::pathOf(subject.routes.all);
        return show(session, given, selection);
    };
    return command;
}

} // namespace

Finder finderOf(const ObjectRoutes &routes)
{
    return
        [routes](Session &session, const QString &text) { return lookUpId(session, routes, text); };
}

Command listing(const Subject &subject, const QString &help, const std::vector<Column> &columns,
                const ListParts &parts)
{
    Command command =
        listCommand(subject, help, columns, parts,
                    [](Session &session, const Invocation &given, const Selection &wanted) {
                        const auto page = session.get(wanted.path, pageQuery(given, wanted.query));
                        return showPage(session, page, wanted.columns, wanted.forPeople);
                    });
    command.options = withPaging(command.options);
    return command;
}

Command listingAll(const Subject &subject, const QString &help, const std::vector<Column> &columns,
                   const ListParts &parts)
{
    return listCommand(subject, help, columns, parts,
                       [](Session &session, const Invocation &, const Selection &wanted) {
                           return session.showList(fetchAll(session, wanted.path, wanted.query),
                                                   wanted.columns);
                       });
}

Command listingUnpaged(const Subject &subject, const QString &help,
                       const std::vector<Column> &columns, const ListParts &parts)
{
    return listCommand(subject, help, columns, parts,
                       [](Session &session, const Invocation &, const Selection &wanted) {
                           return session.showList(session.get(wanted.path, wanted.query).value,
                                                   wanted.columns);
                       });
}

Command showing(const Subject &subject, const QString &help, const std::vector<Column> &columns)
{
    return {.words = {subject.word, u"show"_s},
            .positionals = {subject.argument},
            .help = help,
            .examples = {exampleOf(subject, u"show"_s, subject.sample)},
            .run = [=](Session &session, const Invocation &given) {
                return session.showObject(objectIn(session, subject, given).object, columns);
            }};
}

Command showing(const QStringList &words, const char *route, const QString &help,
                const std::vector<Column> &columns)
{
    return {.words = words,
            .help = help,
            .examples = {u"sbctl "_s + words.join(u' ')},
            .run = [=](Session &session, const Invocation &) {
                session.requireLogin();
                return session.showObject(session.get(contract::pathOf(route)).value, columns);
            }};
}

Command deleting(const Subject &subject, const QString &help)
{
    return {.words = {subject.word, u"delete"_s},
            .positionals = {subject.argument},
            .options = optionsToChange(subject, {}),
            .help = help,
            .examples = {exampleOf(subject, u"delete"_s, subject.sample)},
            .run = [=](Session &session, const Invocation &given) {
                const NamedObject found = objectIn(session, subject, given);
                const QString path = contract::pathOf(subject.routes.one, {found.id()});
                const QStringList shown =
                    confirmChange(session, subject, given, "DELETE"_ba, path, {});
                warnOfChange(deleteObject(session, subject.routes, found), shown);
                const QString name = found.nameAsTyped(given.argument(subject.argument));
                return reportChange(session, u"Deleted %1 “%2”."_s.arg(subject.routes.noun, name),
                                    found.id(), u"deleted"_s);
            }};
}

Command changing(const Subject &subject, const Change &change)
{
    QStringList arguments{subject.argument, change.member};
    arguments.removeAll(QString());
    const QString message =
        change.successMessage.isEmpty()
            ? u"%1 %2 “%3”."_s.arg(withCapital(change.result), subject.routes.noun, u"%1"_s)
            : change.successMessage;
    return {.words = {subject.word, change.word},
            .positionals = arguments,
            .options = optionsOf(change.options),
            .help = change.help,
            .examples = examplesOf(subject, change.word,
                                   change.examples.isEmpty()
                                       ? QStringList{subject.sample + u' ' + change.sample}
                                       : change.examples),
            .run = [=](Session &session, const Invocation &given) {
                QJsonObject body = change.body;
                orStop(setMembers(body, change.options, given));
                if (!change.withoutOptions.isEmpty() && body == change.body)
                    stop(change.withoutOptions);
                const QString id = idIn(session, subject, given);
                if (!change.member.isEmpty())
                    body.insert(change.member, given.argument(change.member));
                const QString name = given.argument(subject.argument);
                const QString sentence = sendChange(
                    session,
                    {.method = change.method,
                     .path = contract::pathOf(change.route, {id}),
                     .body = bodyOf(body)},
                    message.contains("%2"_L1) ? message.arg(name, given.argument(change.member))
                                              : message.arg(name));
                return reportChange(session, sentence, id, change.result);
            }};
}

Form formOf(const std::vector<MemberOption> &members)
{
    return {.options = optionsOf(members),
            .fill = [=](Session &, QJsonObject object, const Invocation &given) {
                orStop(setMembers(object, members, given));
                return object;
            }};
}

Command creating(const Subject &subject, const Form &form, const QString &help,
                 const QString &example, const CreationParts &parts)
{
    return {
        .words = {subject.word, parts.word},
        .positionals = parts.owner ? QStringList{parts.owner->argument, parts.argument}
                                   : QStringList{parts.argument},
        .options = optionsToChange(subject, form.options),
        .help = help,
        .examples = {exampleOf(subject, parts.word, example)},
        .run = [=](Session &session, const Invocation &given) {
            session.requireLogin();
            QString name = given.argument(parts.argument);
            QJsonObject object{{subject.routes.nameMember, name}};
            if (parts.owner) {
                object.insert(parts.ownerMember, idIn(session, *parts.owner, given));
                name.prepend(given.argument(parts.owner->argument) + u'/');
            }
            object = form.fill(session, object, given);
            const QStringList shown = confirmChange(session, subject, given, "POST"_ba,
                                                    contract::pathOf(subject.routes.all), object);
            const QJsonObject made = createObject(session, subject.routes, object);
            warnOfChange(made, shown);
            return reportCreation(session,
                                  parts.successMessage.isEmpty()
                                      ? u"Created %1 “%2”."_s.arg(subject.routes.noun, name)
                                      : parts.successMessage.arg(given.argument(parts.argument)),
                                  made, parts.columns);
        }};
}

Command updating(const Subject &subject, const Form &form, const QString &help,
                 const QString &example)
{
    return {.words = {subject.word, u"update"_s},
            .positionals = {subject.argument},
            .options = optionsToChange(subject, form.options),
            .help = help,
            .examples = {exampleOf(subject, u"update"_s, example)},
            .run = [=](Session &session, const Invocation &given) {
                const NamedObject found = objectIn(session, subject, given);
                const QString path = contract::pathOf(subject.routes.one, {found.id()});
                const QJsonObject object = form.fill(session, found.object, given);
                const QStringList shown =
                    confirmChange(session, subject, given, "PUT"_ba, path, object);
                const QJsonObject replaced = replaceObject(session, path, object, found.entityTag);
                warnOfChange(replaced, shown);
                if (session.form() == OutputForm::Json)
                    return session.showObject(replaced, {});
                return reportChange(session,
                                    u"Updated %1 “%2”."_s.arg(subject.routes.noun, found.name()),
                                    found.id(), u"updated"_s);
            }};
}

} // namespace sb::cli
