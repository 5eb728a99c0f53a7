// Commands that only list, show, create or change objects. They are data: each function returns a
// row of the command table.
#pragma once

#include "cli/core/member_options.h"
#include "cli/core/named_objects.h"

namespace sb::cli {

/// Returns the id of the object that the user names.
using Finder = std::function<QString(Session &, const QString &)>;
[[nodiscard]] Finder finderOf(const ObjectRoutes &routes);

/// How commands name the objects of one kind.
struct Subject
{
    /// The first word of the commands.
    QString word = {};
    /// Stands for an object in the examples.
    QString sample = {};
    ObjectRoutes routes = {};
    /// Name of the argument in the help text. Completion offers the objects that it stands for.
    QString argument = word;
    Finder find = finderOf(routes);
    /// Creating, editing or deleting such an object can weaken rules (effect_notice.h).
    bool hasEffect = false;
};

/// An option or an argument that narrows a list.
struct Filter
{
    /// A name without dashes is that of an argument. A switch has the value `true`.
    Option option = {};
    /// Query parameter that gets the value.
    QString parameter = {};
    /// Set instead of `parameter` if the object that the value names has a list of its own.
    const char *route = nullptr;
    /// Set if the value names an object.
    Finder find = {};
    /// Value of an argument that may be missing.
    std::optional<QString> usual = {};
    /// Member whose column is left out, because it would only repeat the value.
    QString repeated = {};
    /// Query parameters that the filter also sets.
    client::Query implied = {};
};

/// What only some lists have.
struct ListParts
{
    QString word = QStringLiteral("list");
    std::vector<Filter> filters = {};
    /// What follows `sbctl WORD WORD` in each example.
    QStringList examples = {QString()};
    /// For `listing`: adds texts to each row at a terminal.
    std::function<QJsonObject(QJsonObject)> forPeople = {};
};

/// `list` with one page.
[[nodiscard]] Command listing(const Subject &subject, const QString &help,
                              const std::vector<Column> &columns, const ListParts &parts = {});
/// `list` with all objects, for kinds of which there are few.
[[nodiscard]] Command listingAll(const Subject &subject, const QString &help,
                                 const std::vector<Column> &columns, const ListParts &parts = {});
/// `list` for a route without pages.
[[nodiscard]] Command listingUnpaged(const Subject &subject, const QString &help,
                                     const std::vector<Column> &columns,
                                     const ListParts &parts = {});
[[nodiscard]] Command showing(const Subject &subject, const QString &help,
                              const std::vector<Column> &columns);
/// Shows an object of which there is only one.
[[nodiscard]] Command showing(const QStringList &words, const char *route, const QString &help,
                              const std::vector<Column> &columns);
/// `delete`, unless somebody has changed the object since it was read.
[[nodiscard]] Command deleting(const Subject &subject, const QString &help);

/// A call about the object that the first argument names.
struct Change
{
    QString word = {};
    QString help = {};
    QByteArray method = "PUT";
    const char *route = nullptr;
    QJsonObject body = {};
    /// Past tense of the word, for scripts.
    QString result = {};
    /// Human-readable result. %1 is the object, and %2 the other argument. Defaults to a message
    /// like `Unlocked user “%1”.`
    QString successMessage = {};
    /// Name and example of another argument, which is a member of the body.
    QString member = {};
    QString sample = {};
    /// Options that set members of the body, and the error if the command needs one of them.
    std::vector<MemberOption> options = {};
    QString withoutOptions = {};
    /// What follows `sbctl WORD WORD` in each example. Default: the samples.
    QStringList examples = {};
};

[[nodiscard]] Command changing(const Subject &subject, const Change &change);

/// What the options of `create` and `update` do.
struct Form
{
    std::vector<Option> options = {};
    /// Sets the members of the object whose options were given.
    std::function<QJsonObject(Session &, QJsonObject, const Invocation &)> fill = {};
};

/// The usual form: each option sets its member.
[[nodiscard]] Form formOf(const std::vector<MemberOption> &members);

/// What only some `create` commands have.
struct CreationParts
{
    QString word = QStringLiteral("create");
    /// Name of the argument that names the new object.
    QString argument = QStringLiteral("name");
    /// Replaces the default human-readable result. %1 is that argument.
    QString successMessage = {};
    /// The object that the new one is in. It is the first argument, and its id is `ownerMember`.
    std::optional<Subject> owner = {};
    QString ownerMember = {};
    /// What scripts get of the new object.
    std::vector<Column> columns = {{QStringLiteral("id"), QStringLiteral("id")}};
};

/// `example` is what follows `sbctl WORD WORD`.
[[nodiscard]] Command creating(const Subject &subject, const Form &form, const QString &help,
                               const QString &example, const CreationParts &parts = {});
/// `update` changes only the members whose options were given.
[[nodiscard]] Command updating(const Subject &subject, const Form &form, const QString &help,
                               const QString &example);

} // namespace sb::cli
