#include "cli/config/config_step.h"

#include "cli/config/channel_urls.h"
#include "cli/config/config_document.h"
#include "cli/terminal/suggestion.h"
#include "shared/core/wording.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Cannot occur in names, because the server rejects control characters.
constexpr QChar unitSeparator(0x1f);

/// Returns a line for each key of a new object that differs from its default.
QStringList linesOfNew(const ConfigStep &step)
{
    const QJsonObject chosen = withoutDefaults(step.object, withShortenedUrls(step.after));
    QStringList lines;
    for (const QString &key : chosen.keys()) {
        if (key != "name"_L1)
            lines.append(u"    %1: %2"_s.arg(key, compact(chosen.value(key))));
    }
    return lines;
}

QStringList linesOfChange(const ConfigStep &step)
{
    const auto textIn = [&](const QJsonObject &object, const QString &key) {
        const QJsonObject whole = withShortenedUrls(object);
        // This also omits default values inside lists.
        const QJsonObject chosen = withoutDefaults(step.object, whole);
        return compact(chosen.contains(key) ? chosen.value(key) : whole.value(key));
    };
    QStringList lines;
    for (const QString &key : step.after.keys()) {
        if (step.before.value(key) == step.after.value(key))
            continue;
        const QString was = textIn(step.before, key);
        const QString wanted = textIn(step.after, key);
        lines.append(
            u"    %1: %2 → %3"_s.arg(key, was, was == wanted ? u"a different address"_s : wanted));
    }
    return lines;
}

} // namespace

QString compact(const QJsonValue &value)
{
    if (value.isString())
        return value.toString().isEmpty() ? u"\"\""_s : value.toString();
    const QByteArray array = QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact);
    return QString::fromUtf8(array.sliced(1, array.size() - 2));
}

QString mappingName(const QJsonObject &mapping)
{
    QString name = mapping.value("application_name"_L1).toString() + u'@' +
                   mapping.value("endpoint"_L1).toString() + u' ' +
                   compact(mapping.value("selector"_L1));
    for (const QLatin1StringView member : {"application_namespace"_L1, "project_name"_L1}) {
        const QString text = mapping.value(member).toString();
        if (!text.isEmpty())
            name += u" %1=%2"_s.arg(member, text);
    }
    return name;
}

QString storeName(const QJsonObject &store)
{
    return joined(store.value("provider_type"_L1).toString(), store.value("name"_L1).toString());
}

QString joined(const QString &first, const QString &second)
{
    return first + unitSeparator + second;
}

QString firstOf(const QString &names)
{
    return names.section(unitSeparator, 0, 0);
}

QString shownName(StepObject object, const QString &name)
{
    if (object == StepObject::Store) {
        const QString own = name.section(unitSeparator, 1);
        return firstOf(name) + u' ' + (own.isEmpty() ? u"(no name)"_s : own);
    }
    if (object != StepObject::Grant && object != StepObject::GroupRole)
        return QString(name).replace(unitSeparator, u'/');
    const QStringList parts = name.split(unitSeparator);
    const QString grant = u"%1 to %2"_s.arg(parts.value(0), parts.value(1));
    const QJsonObject scope = QJsonDocument::fromJson(parts.value(2).toUtf8()).object();
    QStringList rules;
    for (const QString &key : scope.keys())
        rules.append(key + u' ' + scope.value(key).toString());
    return rules.isEmpty() ? grant : u"%1 (%2)"_s.arg(grant, rules.join(u", "_s));
}

QString titleOf(StepObject object, const QString &name)
{
    return nounOf(object) + u' ' + shownName(object, name);
}

bool isContentItsName(StepObject object)
{
    return object == StepObject::Mapping || object == StepObject::Grant ||
           object == StepObject::GroupRole;
}

QString nounOf(StepObject object)
{
    switch (object) {
    case StepObject::Role:
        return u"role"_s;
    case StepObject::Workflow:
        return u"workflow"_s;
    case StepObject::Policy:
        return u"policy"_s;
    case StepObject::Project:
        return u"project"_s;
    case StepObject::Environment:
        return u"environment"_s;
    case StepObject::Grant:
        return u"grant"_s;
    case StepObject::GroupRole:
        return u"group role"_s;
    case StepObject::Store:
        return u"store"_s;
    case StepObject::Mapping:
        break;
    }
    return u"mapping"_s;
}

QString noSuch(const QString &noun, const QString &name, const QStringList &known)
{
    // Skip the suggestion if there are so many names that comparing them would be slow.
    constexpr qsizetype maxCompared = 5'000;
    return u"There is no %1 %2."_s.arg(noun, core::quoted(name)) +
           (known.size() > maxCompared ? QString() : didYouMean(name, known));
}

QStringList linesOf(const ConfigStep &step)
{
    const QString what = titleOf(step.object, step.name);
    if (step.kind == StepKind::Delete)
        return {step.object == StepObject::Project ? u"- "_s + what + u" (archived)"_s
                                                   : u"- "_s + what};
    const QString until = step.after.value("until"_L1).toString();
    if (step.object == StepObject::Grant && step.kind == StepKind::Update)
        return {u"~ "_s + what, u"    until: %1 → %2"_s.arg(
                                    step.before.value("until"_L1).toString(u"never"_s), until)};
    if (isContentItsName(step.object))
        return {u"+ "_s + what + (until.isEmpty() ? until : u" until "_s + until)};
    return step.kind == StepKind::Create ? QStringList{u"+ "_s + what} + linesOfNew(step)
                                         : QStringList{u"~ "_s + what} + linesOfChange(step);
}

QJsonObject jsonOf(const ConfigStep &step)
{
    const QString action = step.kind == StepKind::Create   ? u"create"_s
                           : step.kind == StepKind::Update ? u"update"_s
                                                           : u"delete"_s;
    QJsonObject json{{u"action"_s, action},
                     {u"kind"_s, nounOf(step.object)},
                     {u"name"_s, shownName(step.object, step.name)}};
    if (step.kind != StepKind::Create)
        json.insert(u"before"_s, withShortenedUrls(step.before));
    if (step.kind != StepKind::Delete)
        json.insert(u"after"_s, withShortenedUrls(step.after));
    return json;
}

} // namespace sb::cli
