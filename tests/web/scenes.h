// Longer steps of tst_web_pages. They share its server and browser, whose start takes seconds.
#pragma once

#include "tests/support/broker/broker_fixture.h"
#include "tests/web/visitor.h"
#include "tests/web/web_fixture.h"

namespace sb::test {

/// The requester, who has the page of a pending change open, replies to a question and corrects the
/// request to a later time.
void replyAndPostpone(Visitor &person, BrokerFixture &broker, const QString &id);

/// Begins at the form for a read of `shop/prod/db`, with its justification.
void askForHoursAndRevealAgain(Visitor &person, BrokerFixture &broker);

/// The requester, who has the page of a pending change of one key open, corrects it to a removal.
/// After its execution, they ask to undo it.
void removeAndUndo(Visitor &person, BrokerFixture &broker);

/// The approver, who has the page of a pending request open and holds its emergency role, approves
/// it in an emergency. Then they review the emergency of the admin in the request `other`.
void useAndReviewEmergency(Visitor &person, BrokerFixture &broker, const QString &other,
                           const QString &listUrl);

/// Signs a user in, and opens a path.
using Visit = std::function<void(const QString &, const QString &)>;

/// One value comes through a link, and one from a colleague who has a mail about it.
void askOthers(Visitor &person, WebFixture &fixture, const Visit &visit);

/// Similar requests are decided together, while one is withdrawn and another arrives.
void decideSimilar(Visitor &person, WebFixture &fixture, const Visit &visit);

/// A change fails while its approver looks at the end of its page.
void approveAndSeeFailure(Visitor &person, WebFixture &fixture, const Visit &visit);

/// A justification and a comment have web addresses, and texts that only resemble them.
void followLinks(Visitor &person, WebFixture &fixture, const Visit &visit);

/// Values come from files, in the form and on the page of a link.
void loadFiles(Visitor &person, WebFixture &fixture, const Visit &visit);

/// Revealed values are saved, and copied alone and as `.env`. Only what the clipboard has is wiped.
void copyAndSaveValues(Visitor &person, WebFixture &fixture, const Visit &visit);

/// The dialogs of a vote, of an emergency and of several votes name access, removals and warnings.
void readEveryConfirmation(Visitor &person, WebFixture &fixture, const Visit &visit);

/// A correction shows and keeps the alphabet of a random value, and the tags of a secret in AWS.
void correctWithAlphabetAndTags(Visitor &person, WebFixture &fixture, const Visit &visit);

/// A request lacks the vote of a further group.
void waitForAGroup(Visitor &person, WebFixture &fixture, const Visit &visit);

/// The agent reports the keys while the approver has the dialog open, and later what it has done.
void noticeAMisspeltKey(Visitor &person, WebFixture &fixture, const Visit &visit);

/// A link fills the form, which offers keys, warns and takes a due date. Somebody who may not list
/// the secret learns nothing, and can still send.
void fillFormForASecret(Visitor &person, WebFixture &fixture, const Visit &visit);

/// A secret is rotated, set back, read and changed outside. Its history has all of that.
void workAtThePageOfASecret(Visitor &person, WebFixture &fixture, const Visit &visit);

/// The list is filtered and searched. Its address and that of a secret survive the provider.
void searchSecrets(Visitor &person, WebFixture &fixture, const Visit &visit);

/// Lets the page at `url` read texts of `.env` files.
void readEnvFiles(Visitor &person, const QString &url);

} // namespace sb::test
