// Builders for commands that only list, show, create or change objects. Each function returns a row
// of the command table.
#pragma once

#include "cli/core/member_options.h"
#include "cli/core/named_objects.h"

namespace sb::cli {

/// Resolves what the user typed to an object's ID.
using Finder = std::function<QString(Session &, const QString &)>;
[[nodiscard]] Finder finderOf(const ObjectRoutes &routes);

/// Describes how commands refer to one kind of object.
struct Subject
{
    /// The first word of the commands.
    QString word = {};
    /// The object name to use in examples.
    QString sample = {};
    ObjectRoutes routes = {};
    /// Name of the argument in the help text. It also determines which objects completion offers.
    QString argument = word;
    Finder find = finderOf(routes);
    /// Whether creating, editing or deleting one of these objects can weaken rules
    /// (effect_notice.h).
    bool hasEffect = false;
};

/// An option or an argument that narrows a list.
struct Filter
{
    /// A name without dashes makes this a positional argument. A switch has the value `true`.
    Option option = {};
    /// Query parameter that gets the value.
    QString parameter = {};
    /// Set instead of `parameter` if the value refers to an object that has its own list route.
    const char *route = nullptr;
    /// Resolves the value to an ID, if it refers to an object.
    Finder find = {};
    /// If set, the argument is optional, and this is its default.
    std::optional<QString> usual = {};
    /// A member whose column is omitted, because it would only repeat the filter's value.
    QString repeated = {};
    /// Additional query parameters that the filter sets.
    client::Query implied = {};
};

/// Optional settings for list commands.
struct ListParts
{
    QString word = QStringLiteral("list");
    std::vector<Filter> filters = {};
    /// For each example, the text after `sbctl WORD WORD`.
    QStringList examples = {QString()};
    /// Adds human-readable text to each row at a terminal. Only used by `listing`.
    std::function<QJsonObject(QJsonObject)> forPeople = {};
};

/// Builds a `list` command that shows one page at a time.
[[nodiscard]] Command listing(const Subject &subject, const QString &help,
                              const std::vector<Column> &columns, const ListParts &parts = {});
/// Builds a `list` command that fetches all pages, for kinds with few objects.
[[nodiscard]] Command listingAll(const Subject &subject, const QString &help,
                                 const std::vector<Column> &columns, const ListParts &parts = {});
/// Builds a `list` command for a route without pagination.
[[nodiscard]] Command listingUnpaged(const Subject &subject, const QString &help,
                                     const std::vector<Column> &columns,
                                     const ListParts &parts = {});
[[nodiscard]] Command showing(const Subject &subject, const QString &help,
                              const std::vector<Column> &columns);
/// Builds a command that shows a singleton object.
[[nodiscard]] Command showing(const QStringList &words, const char *route, const QString &help,
                              const std::vector<Column> &columns);
/// Builds a `delete` command, which fails if someone changed the object after it was fetched.
[[nodiscard]] Command deleting(const Subject &subject, const QString &help);

/// Describes an API call on the object given by the first argument.
struct Change
{
    QString word = {};
    QString help = {};
    QByteArray method = "PUT";
    const char *route = nullptr;
    QJsonObject body = {};
    /// Past tense of `word`, printed for scripts.
    QString result = {};
    /// Human-readable result. %1 is the object, and %2 the other argument. Defaults to a message
    /// like `Unlocked user “%1”.`
    QString successMessage = {};
    /// Name and example value of a second argument, if there is one. It's sent as a member of the
    /// body.
    QString member = {};
    QString sample = {};
    /// Options that set members of the body. If `withoutOptions` is set, at least one of them is
    /// required, and it's the error to show when none is given.
    std::vector<MemberOption> options = {};
    QString withoutOptions = {};
    /// For each example, the text after `sbctl WORD WORD`. Defaults to the sample values.
    QStringList examples = {};
};

[[nodiscard]] Command changing(const Subject &subject, const Change &change);

/// What the options of `create` and `update` do.
struct Form
{
    std::vector<Option> options = {};
    /// Sets those members of the object whose options were given.
    std::function<QJsonObject(Session &, QJsonObject, const Invocation &)> fill = {};
};

/// Returns the usual kind of form, in which each option sets one member.
[[nodiscard]] Form formOf(const std::vector<MemberOption> &members);

/// Optional settings for `create` commands.
struct CreationParts
{
    QString word = QStringLiteral("create");
    /// Name of the argument that names the new object.
    QString argument = QStringLiteral("name");
    /// Replaces the default human-readable result. %1 is the value of `argument`.
    QString successMessage = {};
    /// The parent of the new object, if any. It's given as the first argument, and its ID is sent
    /// in `ownerMember`.
    std::optional<Subject> owner = {};
    QString ownerMember = {};
    /// The new object's fields to print for scripts.
    std::vector<Column> columns = {{QStringLiteral("id"), QStringLiteral("id")}};
};

/// Builds a `create` command. `example` is the text after `sbctl WORD WORD`.
[[nodiscard]] Command creating(const Subject &subject, const Form &form, const QString &help,
                               const QString &example, const CreationParts &parts = {});
/// Builds an `update` command, which only changes the members whose options were given.
[[nodiscard]] Command updating(const Subject &subject, const Form &form, const QString &help,
                               const QString &example);

} // namespace sb::cli
